package org.quorate.dlm.sysfs;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Addresses in the kernel's form, {@code struct sockaddr_storage}. */
final class SocketAddresses {
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int SOCKADDR_STORAGE_BYTES = 128;

    private SocketAddresses() {}

    static int familyOf(InetAddress address) {
        return address instanceof Inet6Address ? AF_INET6 : AF_INET;
    }

    static byte[] of(InetAddress address, int port) {
        var bytes = ByteBuffer.allocate(SOCKADDR_STORAGE_BYTES).order(ByteOrder.nativeOrder())
                .putShort((short) familyOf(address)).put((byte) (port >> Byte.SIZE)).put((byte) port);
        if (address instanceof Inet6Address six) {
            bytes.putInt(0).put(six.getAddress()).putInt(six.getScopeId());
        } else {
            bytes.put(address.getAddress());
        }
        return bytes.array();
    }
}

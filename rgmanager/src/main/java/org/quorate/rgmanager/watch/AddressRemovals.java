package org.quorate.rgmanager.watch;

import static org.quorate.system.CLibrary.call;

import java.lang.foreign.Arena;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.quorate.system.Descriptors;

/** The kernel's notices of removed addresses, from rtnetlink(7). A thread sleeps on the socket. */
final class AddressRemovals implements AutoCloseable {
    private static final int NETLINK_ROUTE = 0;
    private static final int RTMGRP_IPV4_IFADDR = 0x10;
    private static final int RTMGRP_IPV6_IFADDR = 0x100;
    private static final int RTM_DELADDR = 21;
    private static final int IFA_ADDRESS = 1;
    /** struct nlmsghdr, which begins with the length and the type, and struct ifaddrmsg. */
    private static final int HEADER_BYTES = 24;
    /** struct rtattr: the length and the type. */
    private static final int ATTRIBUTE_BYTES = 4;
    private static final int BUFFER_BYTES = 4096;

    private final int socket;
    private final int wakeUp;

    private AddressRemovals(int socket, int wakeUp) {
        this.socket = socket;
        this.wakeUp = wakeUp;
    }

    /**
     * Starts the thread; empty if the kernel refuses that or the socket.
     *
     * @param removed told which addresses may be gone: one, or all if notices were lost
     */
    static Optional<AddressRemovals> open(Consumer<Predicate<InetAddress>> removed) {
        var removals = new AddressRemovals(
                Descriptors.ofNetlink(NETLINK_ROUTE, RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR), Descriptors.ofEvent());
        if (removals.wakeUp >= 0 && removals.socket >= 0 && removals.start(removed)) {
            return Optional.of(removals);
        }
        removals.release();
        return Optional.empty();
    }

    private boolean start(Consumer<Predicate<InetAddress>> removed) {
        try {
            Thread.ofPlatform().daemon().name("address-removals").start(() -> listen(removed));
            return true;
        } catch (OutOfMemoryError refused) {
            return false;
        }
    }

    private void listen(Consumer<Predicate<InetAddress>> removed) {
        try (var arena = Arena.ofConfined()) {
            var buffer = arena.allocate(BUFFER_BYTES);
            while (!Descriptors.isReadable(wakeUp)) {
                if (!Descriptors.awaitReadable(List.of(socket, wakeUp)).contains(socket)) {
                    continue;
                }
                int length = call("recv", socket, buffer.address(), BUFFER_BYTES, 0);
                if (length < 0) {
                    removed.accept(_ -> true);
                } else {
                    addressIn(buffer.asByteBuffer().limit(length).order(ByteOrder.nativeOrder())).ifPresent(bytes ->
                            removed.accept(address -> Arrays.equals(address.getAddress(), bytes)));
                }
            }
        }
        release();
    }

    /** The kernel sends each notice in a datagram of its own. */
    private static Optional<byte[]> addressIn(ByteBuffer notice) {
        int at = HEADER_BYTES;
        while (at + ATTRIBUTE_BYTES <= notice.limit() && notice.getShort(Integer.BYTES) == RTM_DELADDR) {
            int length = Math.clamp(notice.getShort(at), ATTRIBUTE_BYTES, notice.limit() - at);
            if (notice.getShort(at + Short.BYTES) == IFA_ADDRESS) {
                var address = new byte[length - ATTRIBUTE_BYTES];
                notice.get(at + ATTRIBUTE_BYTES, address);
                return Optional.of(address);
            }
            at += Math.ceilDiv(length, ATTRIBUTE_BYTES) * ATTRIBUTE_BYTES;
        }
        return Optional.empty();
    }

    private void release() {
        IntStream.of(socket, wakeUp).filter(descriptor -> descriptor >= 0).forEach(Descriptors::close);
    }

    /** Ends the thread. Call it once. */
    @Override
    public void close() {
        Descriptors.raise(wakeUp);
    }
}

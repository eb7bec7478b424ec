package org.quorate.conga.security;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.wire.peer.Der;

/** A self-signed ECDSA certificate with this machine's names and addresses (RFC 5280). */
public final class HostCertificate {
    private static final int SEQUENCE = 0x30;
    private static final int SET = 0x31;
    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int OCTET_STRING = 0x04;
    private static final int UTF8_STRING = 0x0c;
    private static final int UTC_TIME = 0x17;
    private static final int DNS_NAME = 0x82;
    private static final int IP_ADDRESS = 0x87;
    private static final int VERSION = 0xa0;
    private static final int EXTENSIONS = 0xa3;
    private static final byte[] ECDSA_SHA256 = HexFormat.of().parseHex("06082a8648ce3d040302");
    private static final byte[] COMMON_NAME = HexFormat.of().parseHex("0603550403");
    private static final byte[] ALTERNATIVE_NAMES = HexFormat.of().parseHex("0603551d11");

    private HostCertificate() {}

    /** The kernel's host name. No name server is asked. */
    public static String hostName() throws IOException {
        return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst();
    }

    static byte[] selfSigned(KeyPair pair, List<String> moreNames) throws GeneralSecurityException, IOException {
        var names = Stream.concat(Stream.of(hostName(), "localhost"), moreNames.stream()).distinct()
                .map(name -> Der.text(DNS_NAME, name));
        var addresses = NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
                .map(address -> Der.value(IP_ADDRESS, address.getAddress()));
        var alternatives = Der.value(SEQUENCE, Stream.concat(names, addresses).toArray(byte[][]::new));
        var algorithm = Der.value(SEQUENCE, ECDSA_SHA256);
        var subject = Der.value(SEQUENCE,
                Der.value(SET, Der.value(SEQUENCE, COMMON_NAME, Der.text(UTF8_STRING, hostName()))));
        var validity = Der.value(SEQUENCE, Der.text(UTC_TIME, "200101000000Z"), Der.text(UTC_TIME, "491231235959Z"));
        var content = Der.value(SEQUENCE, Der.value(VERSION, Der.value(INTEGER, new byte[] {2})),
                Der.text(INTEGER, Tokens.random(16)), algorithm, subject, validity, subject,
                pair.getPublic().getEncoded(), Der.value(EXTENSIONS, Der.value(SEQUENCE,
                        Der.value(SEQUENCE, ALTERNATIVE_NAMES, Der.value(OCTET_STRING, alternatives)))));
        var signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(pair.getPrivate());
        signer.update(content);
        return Der.value(SEQUENCE, content, algorithm, Der.value(BIT_STRING, new byte[] {0}, signer.sign()));
    }
}

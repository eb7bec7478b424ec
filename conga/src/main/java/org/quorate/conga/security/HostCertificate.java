package org.quorate.conga.security;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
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
    private static final int GENERALIZED_TIME = 0x18;
    private static final int DNS_NAME = 0x82;
    private static final int IP_ADDRESS = 0x87;
    private static final int VERSION = 0xa0;
    private static final int EXTENSIONS = 0xa3;
    private static final byte[] ECDSA_SHA256 = HexFormat.of().parseHex("06082a8648ce3d040302");
    private static final byte[] COMMON_NAME = HexFormat.of().parseHex("0603550403");
    private static final byte[] ALTERNATIVE_NAMES = HexFormat.of().parseHex("0603551d11");
    private static final byte[] UNIT_NAME = HexFormat.of().parseHex("060355040b");
    private static final byte[] EXTENDED_USAGE = HexFormat.of().parseHex("0603551d25");
    private static final byte[] SERVER_USAGE = HexFormat.of().parseHex("06082b06010505070301");
    /** In the subject of a certificate for browsers, to tell it from one that an administrator has made. */
    private static final String RENEWABLE = "Quorate self-signed";
    /** Apple's systems refuse a server's certificate that lasts over 825 days. */
    private static final Duration BROWSER_VALIDITY = Duration.ofDays(820);

    private HostCertificate() {}

    /** The kernel's host name. No name server is asked. */
    public static String hostName() throws IOException {
        return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst();
    }

    /** Whether {@link #forBrowsers} has made this certificate. */
    public static boolean isRenewable(X509Certificate certificate) {
        return certificate.getIssuerX500Principal().getName().contains("OU=" + RENEWABLE);
    }

    /** For peers that pin it, and would lose their trust with a renewal. It serves servers and clients. */
    static byte[] lasting(KeyPair pair, List<String> moreNames) throws GeneralSecurityException, IOException {
        return selfSigned(pair, moreNames, new byte[0],
                validity(Instant.parse("2020-01-01T00:00:00Z"), Instant.parse("2049-12-31T23:59:59Z")), new byte[0]);
    }

    /** For a server whose clients insist on a stated usage and a limited life. */
    static byte[] forBrowsers(KeyPair pair, List<String> moreNames, Instant now)
            throws GeneralSecurityException, IOException {
        // A client's clock may be behind.
        var start = now.minus(Duration.ofDays(1));
        return selfSigned(pair, moreNames, namePart(UNIT_NAME, RENEWABLE),
                validity(start, start.plus(BROWSER_VALIDITY)),
                extension(EXTENDED_USAGE, Der.value(SEQUENCE, SERVER_USAGE)));
    }

    private static byte[] validity(Instant start, Instant end) {
        return Der.value(SEQUENCE, time(start), time(end));
    }

    private static byte[] time(Instant moment) {
        var utc = moment.atOffset(ZoneOffset.UTC);
        String text = DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'", Locale.ROOT).format(utc);
        return utc.getYear() < 2050 ? Der.text(UTC_TIME, text.substring(2)) : Der.text(GENERALIZED_TIME, text);
    }

    private static byte[] namePart(byte[] type, String text) {
        return Der.value(SET, Der.value(SEQUENCE, type, Der.text(UTF8_STRING, text)));
    }

    private static byte[] extension(byte[] type, byte[] value) {
        return Der.value(SEQUENCE, type, Der.value(OCTET_STRING, value));
    }

    private static byte[] selfSigned(KeyPair pair, List<String> moreNames, byte[] unit, byte[] validity, byte[] usage)
            throws GeneralSecurityException, IOException {
        var names = Stream.concat(Stream.of(hostName(), "localhost"), moreNames.stream()).distinct()
                .map(name -> Der.text(DNS_NAME, name));
        var addresses = NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
                .map(address -> Der.value(IP_ADDRESS, address.getAddress()));
        var alternatives = Der.value(SEQUENCE, Stream.concat(names, addresses).toArray(byte[][]::new));
        var algorithm = Der.value(SEQUENCE, ECDSA_SHA256);
        var subject = Der.value(SEQUENCE, unit, namePart(COMMON_NAME, hostName()));
        var content = Der.value(SEQUENCE, Der.value(VERSION, Der.value(INTEGER, new byte[] {2})),
                Der.text(INTEGER, Tokens.random(16)), algorithm, subject, validity, subject,
                pair.getPublic().getEncoded(), Der.value(EXTENSIONS, Der.value(SEQUENCE,
                        extension(ALTERNATIVE_NAMES, alternatives), usage)));
        var signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(pair.getPrivate());
        signer.update(content);
        return Der.value(SEQUENCE, content, algorithm, Der.value(BIT_STRING, new byte[] {0}, signer.sign()));
    }
}

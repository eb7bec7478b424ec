package org.quorate.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Modules;

/**
 * No test asks the kernel for a free port, gives it back and uses its number later: by then another test may have it.
 * This finds the usual way to write that, in which the number leaves the block that closes the socket.
 */
class TestPortsTest {
    private static final Pattern PICKED_PORT = Pattern.compile("try \\([^{]*Socket[^{]*\\) \\{(?:[^{}]*;)?\\s*"
            + "(?:return|[\\w.]+ =) [^;]*getLocal(?:Port|Address|SocketAddress)\\(");

    @Test
    void noTestUsesAPortThatItHasGivenBack() throws IOException {
        var sources = new ArrayList<Path>();
        for (Path tests : Modules.folders(Build.HOME, "src/test")) {
            sources.addAll(DocumentationTest.files(tests, ".java"));
        }
        var picking = new ArrayList<Path>();
        for (Path source : sources) {
            if (PICKED_PORT.matcher(Files.readString(source)).find()) {
                picking.add(source.getFileName());
            }
        }
        assertThat(picking).as("keep the socket open, or use an address of Loopback.claim(); only this test's own"
                + " examples may pick a port").containsExactly(Path.of("TestPortsTest.java"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        try (var s = new ServerSocket(0)) { return s.getLocalPort(); }                         | true
        try (var s = new DatagramSocket()) { port = s.getLocalPort(); }                        | true
        try (var s = new Socket()) { s.bind(any); return s.getLocalPort(); }                   | true
        try (var s = new ServerSocket(0)) { return (Address) s.getLocalSocketAddress(); }      | true
        try (var s = ServerSocketChannel.open().bind(any)) { this.at = s.getLocalAddress(); }  | true
        try (var s = new ServerSocket(0)) { int port = s.getLocalPort(); connect(port); }      | false
        try (var s = new ServerSocket(0)) { connect(s.getLocalPort()); }                       | false
        """)
    void findsAPortThatOutlivesItsSocket(String code, boolean found) {
        assertThat(PICKED_PORT.matcher(code).find()).isEqualTo(found);
    }
}

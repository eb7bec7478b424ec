package org.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnixSocketsTest {
    private static final String OPENED = "socket opened";
    private static final String PROVIDERS = "Initializing 'sun/security/provider/SunEntries'";

    @Test
    void loadsSecurityProvidersOnlyWhenTheyAreUsed(@TempDir Path folder) throws Exception {
        var process = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xlog:class+init",
                "--add-exports=java.base/sun.security.jca=ALL-UNNAMED", "-Djdk.net.unixdomain.tmpdir=" + folder,
                "-cp", "target/classes:target/test-classes", Command.class.getName()).redirectErrorStream(true).start();

        var output = process.inputReader().lines().filter(line -> !line.startsWith("[") || line.contains(PROVIDERS));

        assertThat(output.collect(Collectors.joining("\n")))
                .containsSubsequence(OPENED, PROVIDERS, "keys from " + new SecureRandom().getProvider());
        assertThat(process.waitFor()).isZero();
        assertThat(folder.toFile().list()).as("randomly named listeners").hasSize(2);
    }

    static final class Command {
        private Command() {}

        static void main() throws IOException {
            UnixSockets.open().close();
            System.out.println(OPENED);
            ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(null).close();
            ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(null).close();
            System.out.println("keys from " + new SecureRandom().getProvider());
        }
    }
}

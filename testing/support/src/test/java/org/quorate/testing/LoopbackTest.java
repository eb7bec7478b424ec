package org.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LoopbackTest {
    @Test
    void eachClaimHasItsOwnPorts() throws IOException {
        try (var one = new ServerSocket(Loopback.PORT, 1, Loopback.claim().address(1));
                var other = new ServerSocket(Loopback.PORT, 1, Loopback.claim().address(1))) {
            assertThat(one.getInetAddress()).isNotEqualTo(other.getInetAddress()).matches(at -> at.isLoopbackAddress());
        }
    }

    /** A second copy of the class has this process's pid and no claims, like a process in another pid namespace. */
    @Test
    void anotherProcessWithTheSamePidGetsOtherNetworks() throws Exception {
        var classes = new URL[] {Loopback.class.getProtectionDomain().getCodeSource().getLocation()};
        try (var one = new URLClassLoader(classes, null); var other = new URLClassLoader(classes, null)) {
            assertThat(claimIn(one)).isNotEqualTo(claimIn(other));
        }
    }

    private static Object claimIn(ClassLoader loader) throws ReflectiveOperationException {
        var copy = loader.loadClass(Loopback.class.getName());
        return copy.getMethod("text", int.class).invoke(copy.getMethod("claim").invoke(null), 1);
    }
}

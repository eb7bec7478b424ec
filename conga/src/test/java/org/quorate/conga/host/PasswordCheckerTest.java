package org.quorate.conga.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.conga.luci.LuciAdmin;

/** The real PAM modules, in a mount namespace whose accounts and rules are files of this test. */
@Tag("system")
@Tag("nightly")
@Tag("part-agents")
class PasswordCheckerTest {
    /** Of the password {@code a:b c}. */
    private static final String HASH = "$5$salt$gunFVaW5jEw9BkgFOfO2or6vu7OxFn/OKRcGZkHTGI1";
    private static final String MOUNTS = """
            for file in passwd shadow nsswitch.conf pam.d; do mount --bind "$0/$file" "/etc/$file" || exit 9; done
            exec "$@"
            """;

    @TempDir
    static Path folder;
    private static PasswordChecker checker;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
        var shadow = List.of("good:HASH:20000::::::", "locked:!HASH:20000::::::", "expired:HASH:20000:::::1:",
                "stale:HASH:0::::::", "keyless:!:20000::::::");
        Files.write(folder.resolve("shadow"), shadow.stream().map(line -> line.replace("HASH", HASH)).toList());
        Files.write(folder.resolve("passwd"), shadow.stream()
                .map(line -> line.split(":")[0] + ":x:" + (60_000 + shadow.indexOf(line)) + ":60000::/:/bin/sh")
                .toList());
        Files.writeString(folder.resolve("nsswitch.conf"),
                "passwd: files\nshadow: files\ngroup: files\nhosts: files\n");
        Files.writeString(folder.resolve("access.conf"), "-:ALL:192.0.2.8/29\n");
        Files.writeString(Files.createDirectory(folder.resolve("pam.d")).resolve("luci"), """
                auth    required pam_unix.so nodelay
                account required pam_unix.so
                account required pam_access.so accessfile=%s
                """.formatted(folder.resolve("access.conf")));
        checker = new PasswordChecker(folder.resolve("pid"), "unshare", "--mount", "sh", "-c", MOUNTS,
                folder.toString(), System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"),
                LuciAdmin.class.getName(), "check-password");
    }

    @AfterAll
    static void stop() throws IOException {
        if (checker != null) {
            checker.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"good, 192.0.2.1, true", "good, 192.0.2.9, false", "locked, 192.0.2.1, false",
        "expired, 192.0.2.1, false", "deleted, 192.0.2.1, false", "stale, 192.0.2.1, true", "keyless, ::1, true"})
    void admitsOnlyValidAccounts(String user, String address, boolean admitted) throws IOException {
        assertThat(checker.admits(user, address)).isEqualTo(admitted);
    }

    @ParameterizedTest
    @CsvSource({"good, 192.0.2.1, a:b c, ACCEPTED", "good, 192.0.2.9, a:b c, REFUSED", "good, 192.0.2.1, '', REFUSED",
        "stale, 192.0.2.1, a:b c, PASSWORD_EXPIRED", "stale, 192.0.2.1, other, REFUSED"})
    void checksPasswordAccountAndAddress(String user, String address, String password, SystemAccounts.Verdict verdict)
            throws IOException {
        assertThat(checker.logIn(user, address, password)).isEqualTo(verdict);
    }
}

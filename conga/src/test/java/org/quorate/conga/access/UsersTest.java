package org.quorate.conga.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.conga.host.SystemAccounts;
import org.quorate.conga.security.Permission;

class UsersTest {
    private static final SystemAccounts EVERYONE_IS_STAFF = new SystemAccounts() {
        @Override
        public Verdict logIn(String user, String address, String password) {
            return password.equals("of the system") ? Verdict.ACCEPTED : Verdict.REFUSED;
        }

        @Override
        public boolean admits(String user, String address) {
            return true;
        }

        @Override
        public List<String> groupsOf(String user) {
            return List.of("staff");
        }
    };

    @ParameterizedTest
    @CsvSource({"LOCAL SYSTEM, true", "SYSTEM LOCAL, false", "CERTIFICATE SYSTEM, false", "LOCAL, true"})
    void sharedNameBelongsToTheEarlierMethod(String order, boolean local, @TempDir Path folder) throws IOException {
        var accounts = new Accounts(folder);
        for (var account : List.of(new Account("ann", "1:salt:00", Map.of("*", Role.CONSOLE_ADMIN), List.of()),
                new Account("@staff", "", Map.of("*", Role.VIEWER), List.of()))) {
            accounts.change(account.name(), _ -> Optional.of(account));
        }
        var methods = Stream.of(order.split(" ")).map(LoginPolicy.Method::valueOf).toList();
        var users = new Users(accounts, EVERYONE_IS_STAFF, InstantSource.system(),
                new LoginPolicy(methods, Duration.ZERO, Duration.ZERO, Duration.ZERO));

        var ann = users.find("ann").orElseThrow();

        assertThat(users.logIn(ann, "127.0.0.1", "of the system") == SystemAccounts.Verdict.ACCEPTED)
                .isNotEqualTo(local);
        assertThat(users.may(ann, Permission.ADMIN, "*")).isEqualTo(local);
        assertThat(users.find("ann", local ? LoginPolicy.Method.SYSTEM : LoginPolicy.Method.LOCAL))
                .as("a session of the other account").isEmpty();
    }
}

package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.essential.SystemNames;

/** The agents refuse the directories, units and init scripts that the validator refuses. */
class SystemNamesTest {
    @Test
    void bothHaveTheSameDirectories() {
        assertThat(refused("is_system_directory \"$name\"", SystemNames.DIRECTORIES, "/srv", "/var/lib/mysql"))
                .isEqualTo(SystemNames.DIRECTORIES);
    }

    @Test
    void bothHaveTheSameUnits() {
        var units = Stream.concat(SystemNames.CLUSTER_UNITS.stream(), SystemNames.SYSTEM_UNITS.stream()).toList();

        assertThat(refused("! (refuse_system_program \"$name\" start 2> /dev/null)", units, "luci", "ssh"))
                .isEqualTo(units);
    }

    @ParameterizedTest
    @CsvSource({"systemd, unit, quorate-rejoin.service", "script, file, /etc/rc.d/init.d/qdiskd",
        "script, file, /etc/rc.d/qdiskd"})
    void anAgentSaysWhoseItIs(String agent, String parameter, String value) {
        var outcome = Program.run(List.of(Program.agent(agent), "status"), Map.of("OCF_RESKEY_" + parameter, value));

        assertThat(outcome.status()).isEqualTo(161);
        assertThat(outcome.output()).contains("is a part of the cluster software");
    }

    private static List<String> refused(String test, List<String> names, String... others) {
        var command = new ArrayList<>(List.of("/bin/sh", "-c", ". \"$0\"; for name; do if " + test
                + "; then echo \"$name\"; fi; done", Program.AGENTS.resolve("ocf-shellfuncs").toString()));
        command.addAll(names);
        command.addAll(List.of(others));
        return Program.run(command, Map.of()).output().lines().toList();
    }
}

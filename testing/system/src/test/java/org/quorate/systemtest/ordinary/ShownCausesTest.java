package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Needs;

/** The cause of another program's failure reaches each screen on which a user meets that failure. */
@Tag("installed")
@Tag("nightly")
@Tag("part-drill")
class ShownCausesTest extends OnDrilledCluster {
    private static final String PLAIN = Layout.THREE.configuration();
    /** Ends as the real fence_ipmilan does without ipmitool. The status works at first, or no drill would begin. */
    private static final String AGENT = """
            cat > /usr/sbin/fence_odd <<'END'
            #!/bin/sh
            [ $# = 0 ] || exec fence_bladecenter "$@"
            ! grep -q action=status || [ -e /run/broken ] || exit 0
            exec fence_ipmilan --action=status --ip=127.0.0.1 --ipmitool-path=/no/ipmitool
            END
            chmod +x /usr/sbin/fence_odd""";
    private static final String REMEDY = "Ipmitool not found or not accessible. It needs the program ipmitool."
            + " Install the package ipmitool";

    ShownCausesTest() {
        super(Layout.THREE, "shown-causes");
    }

    @Test
    void eachCommandNamesTheProgramThatAFenceAgentLacks() {
        Needs.programs("/usr/sbin/fence_ipmilan");
        cluster.nodes().forEach(node -> sh(node, AGENT));
        update(PLAIN.replace("fence_bladecenter", "fence_odd"), "");
        try {
            cluster.awaitWell();
            assertThat(screen("quorate drill --crash --node node1 --force")).contains(REMEDY);
            cluster.nodes().forEach(node -> sh(node, "touch /run/broken"));
            for (String command : List.of("quorate probe-fence node1 < /etc/cluster/cluster.conf",
                    "quorate check --now", "quorate fence test", "fence_check -f", "fence_node node3",
                    "grep 'does not work from here' /var/log/cluster/fenced.log")) {
                assertThat(screen(command)).as(command).contains(REMEDY).doesNotContain("'-h'", "ERROR: ", "Warning:");
            }
        } finally {
            update(PLAIN, "");
            screen("quorate check --now");
        }
    }

    @Test
    void aRefusedKeyIsNamedWithItsRemedy() {
        sh(node(3), "mv /root/.ssh/authorized_keys /root/keys");
        try {
            assertThat(screen("quorate history --logs")).containsPattern(
                    "node3 is left out: \\S+ Permission denied \\S+ Install your key there with ssh-copy-id");
        } finally {
            sh(node(3), "mv /root/keys /root/.ssh/authorized_keys");
        }
    }

    /** What a command prints on node2, without its line breaks. */
    private String screen(String command) {
        String text = node(2).run(Duration.ofMinutes(5), "sh", "-c", "exec 2>&1; " + command).out();
        System.out.println("node2# " + command + "\n" + text);
        return text.replaceAll("\\s+", " ");
    }
}

package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Updates of cluster.conf that reach the instances of a service one at a time. */
interface RollingUpdateCases extends ReplicaCases {
    @Test
    @Order(16)
    default void updatesOfInstancesReloadOrRollAndStopAtAFailure() {
        String roll = """
                <service name="roll" instances="all"><ocf name="roll" provider="trio" type="Roles" mode="a"/>
                  <primary/></service>
                """;
        trio().settle();
        trio().update("</rm>", roll + "</rm>");
        trio().await("a primary on node 3", () -> trio().clusvcadm(1, "-r", "roll", "-m", "amcluster3").status() == 0
                && rows("roll").equals(List.of("replica", "replica", "primary")));
        trio().share("roll.calls", "");

        trio().update("<service name=\"roll\"", "<service max_restarts=\"2\" name=\"roll\"");
        trio().update("mode=\"a\"", "mode=\"a\" level=\"2\"");
        trio().await("three calls", () -> calls().size() >= 3);
        assertThat(calls()).containsExactlyInAnyOrder("1 reload-agent a", "2 reload-agent a", "3 reload-agent a");

        trio().put(1, "/tmp/next.conf", trio().changed(1, "mode=\"a\"", "mode=\"bad\""));
        assertThat(trio().at(1, "ccs_tool", "update", "--dry-run", "/tmp/next.conf").text())
                .contains("one at a time, that on amcluster3 after a switchover", "Interrupted: service:roll\n");
        trio().update("mode=\"a\"", "mode=\"bad\"");
        trio().await("the roll stops",
                () -> trio().at(2, "clustat", "--why", "roll").out().contains("stop the rolling restart"));
        assertThat(rows("roll")).endsWith("replica runs by an older definition", "primary runs by an older definition");

        trio().update("mode=\"bad\"", "mode=\"b\"");
        trio().await("all are new", () -> calls().contains("3 start b")
                && rows("roll").equals(List.of("replica", "primary", "replica")));
        assertThat(calls().stream().skip(3).filter(call -> !call.endsWith("bad"))).containsExactly("1 stop a",
                "1 start b", "2 stop a", "2 start b", "3 demote a", "2 promote b", "3 stop a", "3 start b");

        trio().update(roll.replace("<service", "<service max_restarts=\"2\"")
                .replace("mode=\"a\"", "mode=\"b\" level=\"2\""), "");
        trio().await("it is gone", () -> rows("roll").isEmpty());
    }

    private List<String> calls() {
        return trio().at(1, "cat", "/srv/shared/roll.calls").text().lines().toList();
    }
}

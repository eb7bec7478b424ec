package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Output;

/** Updates of cluster.conf, service reports, and rgmanager's shutdown. */
interface UpdateCases extends Cases {
    @Test
    @Order(13)
    default void anUpdateTouchesWhatItChangesAndNothingElse() {
        String next = trio().changed(1, "type=\"Dummy\"", "type=\"Dummy\" fake=\"other\"")
                .replaceFirst("(?s)<service name=\"cold\".*?</service>", "<service name=\"fresh\" domain=\"first1\">"
                        + "<script name=\"fresh\" file=\"/etc/init.d/worker-fresh\"/></service>");
        trio().put(1, "/tmp/next.conf", next);
        SortedMap<String, Integer> before = running();
        Output dry = trio().at(1, "ccs_tool", "update", "--dry-run", "/tmp/next.conf");
        assertThat(dry.status()).as(dry.toString()).isZero();
        assertThat(dry.out()).contains("""
                Services:
                  service:web on amcluster1 keeps running with the new values
                    reconfigure ocf:web-dummy: fake is new: other
                  service:db on amcluster2 is left alone
                """, " stops and is removed: it is not in the new configuration\n",
                "  service:fresh is new: it starts on amcluster",
                "Interrupted: service:cold\nNothing was changed.\n");
        assertThat(running()).isEqualTo(before);
        String epoch = epoch();
        assertThat(trio().at(1, "ccs_tool", "update", "/tmp/next.conf")).matches(Output::success, "updates");
        trio().awaitOn(1, "work:fresh");
        trio().await("the old one is gone", () -> trio().where("work:cold").isEmpty());
        SortedMap<String, Integer> after = running();
        after.remove("work:fresh");
        before.remove("work:cold");
        assertThat(after).isEqualTo(before);
        assertThat(epoch()).as("locks and fencing have gone on in the same epoch").isEqualTo(epoch);
    }

    private String epoch() {
        return trio().at(1, "cman_tool", "status").out().lines().filter(line -> line.contains("Generation"))
                .findFirst().orElseThrow();
    }

    private SortedMap<String, Integer> running() {
        SortedMap<String, Integer> all = new TreeMap<>();
        List.of(1, 2, 3).forEach(node -> all.putAll(Running.on(trio().blade(node))));
        return all;
    }

    @Test
    @Order(15)
    default void aManagerThatIsKilledFindsItsServicesAgainAndOneThatIsStoppedGivesThemAway() {
        List<String> switched = trio().switched();
        int db = trio().pid("work:db");
        trio().restartManager(2);
        trio().awaitOn(2, "work:db");
        assertThat(trio().pid("work:db")).isEqualTo(db);
        assertThat(trio().at(2, "/etc/init.d/rgmanager", "stop")).matches(Output::success, "stops");
        trio().awaitOn(3, "work:db");
        trio().awaitOn(3, "work:parts");
        assertThat(trio().at(2, "/etc/init.d/rgmanager", "start")).matches(Output::success, "starts");
        trio().awaitOn(2, "work:db");
        trio().awaitOn(2, "work:parts");
        assertThat(trio().switched()).isEqualTo(switched);
    }
}

package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Output;

/** A resource that may still run on one node never starts on another. */
interface SafetyCases extends Cases {
    private void update(String from, String to) {
        trio().put(1, "/tmp/next.conf", trio().changed(1, from, to));
        assertThat(trio().at(1, "ccs_tool", "update", "/tmp/next.conf")).matches(Output::success, "updates");
    }

    @Test
    @Order(14)
    default void aFrozenServiceThatGetsAnotherNameRunsOnAndTheNewOneWaitsForIt() {
        trio().awaitOn(1, "work:off");
        int pid = trio().pid("work:off");
        trio().says(2, 0, "Local machine freezing service:off...Success", "-Z", "off");
        update("<service name=\"off\"", "<service name=\"on\"");
        trio().await("it says what it waits for", () -> trio().at(2, "clustat", "--why", "on").out()
                .contains("service:off on amcluster1, which is frozen; clusvcadm -U service:off"));
        assertThat(trio().pid("work:off")).isEqualTo(pid);
        assertThat(trio().where("work:off")).containsExactly(1);
        trio().says(2, 0, "Local machine unfreezing service:off...Success", "-U", "off");
        trio().await("the new one runs", () -> trio().state("service:on").startsWith("started")
                && trio().running("work:off").isPresent() && trio().pid("work:off") != pid);
        update("<service name=\"on\"", "<service name=\"off\"");
        trio().awaitOn(1, "work:off");
    }

    @Test
    @Order(14)
    default void whatCannotBeStoppedStaysFailedUntilItIs() {
        trio().awaitOn(1, "work:off");
        trio().share("off.stop", "");
        for (int i = 0; i < 2; i++) {
            assertThat(trio().clusvcadm(2, "-d", "off").status()).isNotZero();
            assertThat(trio().state("service:off")).isEqualTo("failed");
        }
        var refused = trio().clusvcadm(3, "-e", "off", "-m", "amcluster3");
        assertThat(refused.status()).isNotZero();
        assertThat(refused.err()).contains("clusvcadm -d service:off");
        assertThat(trio().where("work:off")).isEqualTo(List.of(1));
        trio().unshare("off.stop");
        trio().says(2, 0, "Local machine disabling service:off...Success", "-d", "off");
        assertThat(trio().where("work:off")).isEmpty();
        trio().says(1, 0, """
                Local machine trying to enable service:off...Success
                service:off is now running on amcluster1""", "-e", "off");
    }
}

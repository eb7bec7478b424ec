package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Recovery from failures under the policies of cluster.conf. */
interface PolicyCases extends Cases {
    @Test
    @Order(4)
    default void aFailureIsRecoveredFromAsThePolicySays() {
        trio().kill("work:off");
        trio().kill("work:away");
        trio().kill("work:again");
        trio().await("it is disabled", () -> trio().state("service:off").equals("disabled"));
        trio().awaitOn(2, "work:away");
        int killed = trio().kill("work:again");
        trio().await("another one", () -> trio().running("work:again").orElse(killed) != killed);
        trio().awaitOn(1, "work:again");
        trio().kill("work:again");
        trio().awaitOn(2, "work:again");
        // One that cannot be started anywhere is stopped; one that cannot be stopped has failed.
        trio().share("away.stop", "");
        assertThat(trio().clusvcadm(1, "-s", "away").status()).isNotZero();
        assertThat(trio().state("service:away")).isEqualTo("failed");
        trio().unshare("away.stop");
        trio().says(1, 254, "Local machine trying to enable service:away...Aborted; service failed", "-e", "away");
        trio().says(1, 0, "Local machine disabling service:away...Success", "-d", "away");
        trio().share("away.start", "");
        assertThat(trio().clusvcadm(1, "-e", "away").status()).isNotZero();
        assertThat(trio().state("service:away")).isEqualTo("stopped");
        trio().says(1, 0, "Local machine disabling service:away...Success", "-d", "away");
        trio().unshare("away.start");
        trio().clusvcadm(1, "--reset-failures", "away").text();
        for (String name : List.of("off", "away")) {
            trio().says(1, 0, "Local machine trying to enable service:" + name + "...Success\nservice:" + name
                    + " is now running on amcluster1", "-e", name);
        }
        trio().says(1, 0, """
                Trying to relocate service:again to amcluster1...Success
                service:again is now running on amcluster1""", "-r", "again", "-m", "amcluster1");
    }

    @Test
    @Order(4)
    default void aPartThatIsNotCriticalIsLeftOutUntilItIsAskedFor() {
        int critical = trio().pid("work:parts");
        trio().share("extra.start", "");
        trio().kill("work:extra");
        trio().await("it is partial", () -> trio().partial("service:parts"));
        assertThat(trio().where("work:extra")).isEmpty();
        trio().unshare("extra.start");
        trio().says(1, 0, "Local machine convalescing service:parts...Success", "-c", "parts");
        assertThat(trio().where("work:extra")).containsExactly(2);
        assertThat(trio().partial("service:parts")).isFalse();
        assertThat(trio().pid("work:parts")).isEqualTo(critical);
    }

    @Test
    @Order(5)
    default void aFailbackWaitsForTheScriptThatItsNodeLacks() {
        String ready = """
                <service name="fresh" domain="only23"><script name="fresh" file="/etc/init.d/worker-fresh"/></service>
                """;
        trio().update("</rm>", ready + "</rm>");
        trio().awaitOn(2, "work:fresh");
        trio().clusvcadm(2, "-r", "fresh", "-m", "amcluster3").text();
        int pid = trio().pid("work:fresh");
        trio().at(2, "rm", "/etc/init.d/worker-fresh").text();

        trio().restartManager(2);

        trio().await("the failback waits", () -> trio().at(3, "quorate", "service", "why", "fresh").out()
                .contains("to move there: not ready, since it has no /etc/init.d/worker-fresh"));
        assertThat(trio().pid("work:fresh")).isEqualTo(pid);
        trio().at(2, "ln", "-s", "worker", "/etc/init.d/worker-fresh").text();
        trio().awaitOn(2, "work:fresh");
        trio().update(ready, "");
        trio().await("it is gone", () -> trio().where("work:fresh").isEmpty());
    }

    @Test
    @Order(5)
    default void aRestartedManagerSparesAProgramThatWasStartedByHand() {
        trio().at(3, "/etc/init.d/worker-alone", "start").text();
        int pid = trio().pid("work:alone");

        trio().restartManager(3);

        assertThat(trio().running("work:alone")).hasValue(pid);
        trio().at(3, "/etc/init.d/worker-alone", "stop").text();
    }

    @Test
    @Order(5)
    default void aHardDependencyIsFollowedAndASoftOneIsNot() {
        int log = trio().pid("work:log");
        trio().at(1, "touch", "/srv/shared/app.slow", "/srv/shared/stops").text();
        trio().says(1, 0, "Local machine disabling service:db...Success", "-d", "db");
        assertThat(trio().at(1, "sh", "-c", "cd /srv/shared; cat stops; rm stops app.slow").text().lines())
                .containsExactly("app", "db");
        assertThat(trio().state("service:app")).isEqualTo("stopped");
        assertThat(trio().where("work:app")).isEmpty();
        trio().says(1, 249, "Local machine trying to enable service:app...Operation violates dependency rule",
                "-e", "app");
        assertThat(trio().pid("work:log")).isEqualTo(log);
        trio().says(2, 0, """
                Local machine trying to enable service:db...Success
                service:db is now running on amcluster2""", "-e", "db");
        trio().awaitOn(1, "work:app");
    }
}

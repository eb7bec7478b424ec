package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Locked starts and frozen services, and the other reasons for which clusvcadm refuses a request. */
interface LockAndFreezeCases extends Cases {
    @Test
    @Order(3)
    default void whatIsRefusedHasAReason() {
        trio().says(1, 252, "Local machine trying to enable service:nosuch...Service does not exist", "-e", "nosuch");
        trio().says(1, 248, "Trying to migrate service:web to amcluster2...Invalid operation for resource", "-M", "web",
                "-m", "amcluster2");
        trio().says(2, 1, """
                'nosuch' not in membership list
                No matches for 'nosuch' found""", "-r", "web", "-m", "nosuch");
        trio().says(1, 0, "Local machine convalescing service:parts...Service is already running", "-c", "parts");
        trio().says(1, 0, "Resource groups locked", "-l");
        for (int node : List.of(1, 2, 3)) {
            trio().says(node, 0, "Resource groups locked", "-S");
        }
        trio().says(3, 0, "Local machine disabling service:away...Success", "-d", "away");
        trio().says(2, 250, "Local machine trying to enable service:away...Temporary failure; try again", "-e", "away");
        trio().says(2, 0, "Resource groups unlocked", "-u");
        trio().says(1, 0, "Resource groups unlocked", "-S");
        trio().says(1, 0, """
                Local machine trying to enable service:away...Success
                service:away is now running on amcluster1""", "-e", "away");
        // Everywhere runs something, so there is no room for one that wants a node for itself.
        trio().says(1, 248, "Local machine trying to enable service:alone...Invalid operation for resource",
                "-e", "alone");
        assertThat(trio().where("work:alone")).isEmpty();
        assertThat(trio().at(2, "clustat", "--why", "alone").out()).contains("refused: enable");
        trio().says(1, 0, "Local machine freezing service:web...Success", "-Z", "web");
        trio().says(3, 245, "Trying to relocate service:web...Failure: Service is frozen", "-r", "web");
        trio().says(2, 245, "Local machine disabling service:web...Failure: Service is frozen", "-d", "web");
        trio().says(2, 0, "Local machine unfreezing service:web...Success", "-U", "web");
    }

    @Test
    @Order(5)
    default void aStopGoesOnOnceItNeedNotWaitForItsDependent() {
        trio().share("app.hangs", "");
        var disabling = CompletableFuture.supplyAsync(() -> trio().clusvcadm(2, "-d", "db"));
        trio().await("app stops", () -> trio().state("service:app").equals("stopping 1"));
        assertThat(trio().where("work:db")).containsExactly(2);

        trio().says(3, 0, "Resource groups locked", "-l");

        assertThat(disabling.join().text()).endsWith("Success");
        assertThat(trio().where("work:db")).isEmpty();
        assertThat(trio().where("work:app")).containsExactly(1);
        trio().unshare("app.hangs");
        trio().says(3, 0, "Resource groups unlocked", "-u");
        trio().clusvcadm(2, "-e", "db").text();
        trio().awaitOn(1, "work:app");
    }

    @Test
    @Order(6)
    default void whatWasFrozenStaysWhenItsNodeDiesAndANodeThatJoinsLaterKnows() {
        trio().says(1, 0, "Local machine freezing service:cold...Success", "-Z", "cold");
        trio().blade(3).powerOff();
        trio().awaitOn(1, "work:mail");
        trio().awaitOn(1, "guest:guest");
        assertThat(trio().where("work:cold")).isEmpty();
        trio().says(1, 0, "Resource groups locked", "-l");
        assertThat(trio().switched()).as("a node that was off is left off").isEmpty();
        trio().blade(3).powerOn();
        trio().settle();
        trio().says(3, 0, "Resource groups locked", "-S");
        trio().says(3, 245, "Local machine trying to enable service:cold...Failure: Service is frozen", "-e", "cold");
        trio().says(3, 0, "Local machine unfreezing service:cold...Success", "-U", "cold");
        trio().says(3, 0, "Resource groups unlocked", "-u");
        trio().awaitOn(3, "work:cold");
        // nofailback
        assertThat(trio().where("work:mail")).containsExactly(1);
        trio().says(3, 0, """
                Trying to relocate service:mail to amcluster3...Success
                service:mail is now running on amcluster3""", "-r", "mail", "-m", "amcluster3");
    }

    @Test
    @Order(15)
    default void aPostponedFailbackOutlastsARestartOfTheOwnersManager() {
        trio().at(2, "/etc/init.d/rgmanager", "stop").text();
        trio().awaitOn(3, "work:db");
        trio().clusvcadm(1, "-Z", "db").text();
        trio().at(2, "/etc/init.d/rgmanager", "start").text();
        trio().awaitOn(2, "work:parts");

        trio().restartManager(3);
        assertThat(trio().where("work:db")).containsExactly(3);
        trio().clusvcadm(1, "-U", "db").text();

        trio().awaitOn(2, "work:db");
        trio().awaitOn(1, "work:app");
    }
}

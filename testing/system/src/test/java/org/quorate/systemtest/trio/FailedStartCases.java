package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Services that do not run as their records might suggest. */
interface FailedStartCases extends Cases {
    String PLAIN = """
            <service name="leader" autostart="0">
              <script name="leader" file="/etc/init.d/worker-leader"/></service>
            <service name="follower" with="leader">
              <script name="follower" file="/etc/init.d/worker-follower"/></service>
            """;
    String REPLICATED = """
            <service name="head" instances="all"><ocf name="head" provider="trio" type="Roles"/><primary/></service>
            <service name="follower" with="head">
              <script name="follower" file="/etc/init.d/worker-follower"/></service>
            """;
    String FAILURE = "#68: Failed to start service:head;";

    @Test
    @Order(16)
    default void followerWaitsWhileEveryPromotionFails() {
        trio().settle();
        trio().share("head.promote", "");
        long starts = followerStarts();
        long failures = logged(FAILURE);
        trio().update("</rm>", REPLICATED + "</rm>");

        trio().await("two failed promotions", () -> logged(FAILURE) >= failures + 2);

        assertThat(followerStarts()).isEqualTo(starts);
        trio().unshare("head.promote");
        trio().await("the follower runs", () -> trio().state("service:follower").startsWith("started"));
        trio().update(REPLICATED, "");
        trio().await("it is gone", () -> trio().where("work:follower").isEmpty());
    }

    @Test
    @Order(16)
    default void followerStartsOnlyWhenItsLeaderHasStartedAndALostRecordReleasesNoLock() {
        trio().settle();
        trio().share("leader.start", "");
        long starts = followerStarts();
        int version = trio().update("</rm>", PLAIN + "</rm>");
        Stream.of(1, 2, 3).forEach(node -> trio().awaitApplied(node, version));

        assertThat(trio().clusvcadm(1, "-e", "leader").status()).isNotZero();

        assertThat(followerStarts()).isEqualTo(starts);
        trio().unshare("leader.start");
        trio().clusvcadm(1, "-e", "leader");
        trio().await("both run", () -> trio().state("service:follower").startsWith("started"));
        int owner = trio().where("work:leader").getFirst();
        loseTheRecordOf(owner);
        trio().update(PLAIN, "");
    }

    private long followerStarts() {
        return logged("Starting .* service:follower:");
    }

    private long logged(String regex) {
        return Stream.of(1, 2, 3).mapToLong(node ->
                trio().at(node, "grep", "-E", regex, "/var/log/cluster/rgmanager.log").out().lines().count()).sum();
    }

    /** The next rgmanager of the owner does not know that the service runs, and cannot stop it. */
    private void loseTheRecordOf(int owner) {
        trio().share("leader.stop", "");
        trio().at(owner, "sh", "-ec", "pid=$(cat /run/cluster/rgmanager.pid); kill -STOP $pid;"
                + " rm /run/cluster/rgmanager.state; kill -KILL $pid").text();
        trio().await("it is failed", () -> trio().state("service:leader").startsWith("failed"));
        assertThat(trio().where("work:leader")).containsExactly(owner);
        trio().unshare("leader.stop");
        trio().clusvcadm(owner, "-d", "leader").text();
        trio().await("both are gone", () -> trio().where("work:leader").isEmpty()
                && trio().where("work:follower").isEmpty());
        trio().settle();
    }
}

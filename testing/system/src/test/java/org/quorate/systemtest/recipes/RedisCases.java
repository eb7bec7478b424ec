package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Needs;

/** The recipe for Redis, while a client writes. */
interface RedisCases {
    String REDIS_ADDRESS = "192.168.100.30";
    String REDIS_CLI = "env REDISCLI_AUTH=secret redis-cli -e ";
    /** The agent's timeout of a notification, in which a replica could wait for a primary that does not exist yet. */
    Duration NOTIFY_TIMEOUT = Duration.ofSeconds(90);

    ThreeNodes cluster();

    @Test
    default void redisSwitchesOverAndFailsOver() throws IOException {
        Needs.programs("redis-server");
        cluster().follow("redis.md", "Prepare", "Add the service");
        String remote = REDIS_CLI + "-h " + REDIS_ADDRESS;
        try (var writes = new Writes(cluster().machines(), remote + " rpush numbers $i",
                remote + " lrange numbers 0 -1")) {
            switchOverWithoutATimeout(writes);
            switchOverWithASlowApplication(writes);
            crashThePrimary(writes);

            writes.pauseDuring("Redis, power cut", () -> cluster().follow("redis.md", "Test the failover"));
            assertThat(writes.lost()).as("more than the last writes").hasSizeLessThan(20);

            cluster().rejoin();
            promoteAStaleRedis(writes);
        }
    }

    private void switchOverWithoutATimeout(Writes writes) {
        moveRedis(1);
        assertThat(writes.pauseDuring("Redis, move", () -> moveRedis(2))).isLessThan(NOTIFY_TIMEOUT);
        assertThat(writes.pauseDuring("Redis, drain", () -> cluster().sh(1, "quorate node drain node2")))
                .isLessThan(NOTIFY_TIMEOUT);
        cluster().sh(1, "quorate node resume node2");
        awaitTwoRedisReplicas();
    }

    /** The replicas are notified of the promotion while the application still starts, and must find the primary. */
    private void switchOverWithASlowApplication(Writes writes) {
        cluster().machines().everywhere("printf '[Service]\\nExecStartPre=sleep 3\\nExecStart=sleep infinity\\n'"
                + " > /etc/systemd/system/slow.service");
        cluster().sh(1, "quorate service add cache systemd name=slow unit=slow.service");
        writes.pauseDuring("Redis, move with an application", () -> moveRedis(2));
        cluster().sh(1, "quorate service remove cache slow --yes");
    }

    private void crashThePrimary(Writes writes) {
        writes.pauseDuring("Redis, crash", () -> cluster().sh(2, "kill -KILL $(cat /run/redis/redis-server.pid)"));
        assertThat(cluster().awaitHolder(REDIS_ADDRESS)).isNotEqualTo(2);
        awaitTwoRedisReplicas();
    }

    /** The recipe warns of this loss. If the agent learns to prevent it, the warning must go. */
    private void promoteAStaleRedis(Writes writes) {
        awaitTwoRedisReplicas();
        cluster().sh(1, "quorate service prefer cache node1 node2 node3");
        moveRedis(1);
        cluster().sh(2, REDIS_CLI + "config set masterauth wrong && " + REDIS_CLI + "client kill type master");
        writes.awaitMore();
        writes.awaitMore();
        assertThat(cluster().sh(1, "quorate check")).startsWith("OK");

        cluster().node(1).powerOff();

        assertThat(cluster().awaitHolder(REDIS_ADDRESS)).isEqualTo(2);
        assertThat(writes.lost()).hasSizeGreaterThanOrEqualTo(20);
    }

    private void moveRedis(int node) {
        cluster().sh(1, "quorate service move cache node" + node);
        awaitTwoRedisReplicas();
    }

    private void awaitTwoRedisReplicas() {
        cluster().machines().await("two replicas", () -> cluster()
                .client(REDIS_CLI + "-h " + REDIS_ADDRESS + " info replication").out().lines()
                .filter(line -> line.contains("state=online")).count() == 2);
    }
}

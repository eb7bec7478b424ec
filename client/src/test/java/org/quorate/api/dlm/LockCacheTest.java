package org.quorate.api.dlm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.time.Moment;

class LockCacheTest {
    private final List<String> unlocked = new ArrayList<>();
    private Moment now = Moment.START;
    private final LockCache cache = new LockCache(2, () -> now, entry -> unlocked.add(entry.name));

    private LockCache.Entry use(String name) {
        var entry = Optional.ofNullable(cache.take(name, LockMode.EX)).orElseGet(() -> cache.create(name, LockMode.EX));
        cache.release(entry);
        return entry;
    }

    @Test
    void evictsTheLeastRecentlyUsed() {
        List.of("a", "b", "a", "c").forEach(this::use);
        assertThat(unlocked).containsExactly("b");
    }

    @Test
    void trustsALockOnlyAfterItsProbation() {
        assertThat(cache.isOnProbation("a")).isFalse();
        use("a");
        now = now.plus(Duration.ofMillis(50));
        use("a");
        assertThat(cache.isOnProbation("a")).isTrue();
        now = now.plus(Duration.ofMillis(1));
        assertThat(cache.isOnProbation("a")).isFalse();
    }

    @Test
    void neverServesAnotherMode() {
        cache.release(cache.create("a", LockMode.PR));
        assertThat(cache.take("a", LockMode.EX)).isNull();
        assertThat(unlocked).containsExactly("a");
    }

    @Test
    void stopsCachingAContendedNameForASecond() {
        cache.on(new DlmEvent.Blocking(use("a").number, LockMode.EX));
        use("a");
        assertThat(unlocked).hasSize(2);
        now = now.plus(Duration.ofMillis(1001));
        use("a");
        assertThat(unlocked).hasSize(2);
    }

    @Test
    void givesUpEverythingAfterQuorumIsLost() {
        use("idle");
        var used = cache.create("used", LockMode.EX);
        cache.on(new DlmEvent.QuorumLost());
        assertThat(unlocked).containsExactly("idle");
        cache.release(used);
        assertThat(unlocked).containsExactly("idle", "used");
    }
}

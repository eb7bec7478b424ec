package org.quorate.systemtest.vm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** A client that commits one number after another at the service's address, and remembers what was acknowledged. */
final class Committer {
    private record Commit(String number, long nanos) {}

    private final VirtualSite site;
    private final List<Commit> acknowledged = new CopyOnWriteArrayList<>();

    private Committer(VirtualSite site) {
        this.site = site;
    }

    /** Starts it; it ends with the site. */
    static Committer start(VirtualSite site) throws IOException {
        site.ask("sql", "create table numbers (number integer primary key)").text();
        var committer = new Committer(site);
        var numbers = site.begin("commit").inputReader().lines();
        Thread.ofPlatform().daemon().start(() ->
                numbers.forEach(number -> committer.acknowledged.add(new Commit(number, System.nanoTime()))));
        return committer;
    }

    int count() {
        return acknowledged.size();
    }

    /** Waits for a few commits that begin after this call. */
    void awaitMore() {
        int before = count();
        site.await("the client commits", () -> count() > before + 5);
    }

    /** The longest time between two acknowledgements, since there were so many. */
    Duration longestPauseSince(int count) {
        return Duration.ofNanos(IntStream.range(count, count())
                .mapToLong(next -> acknowledged.get(next).nanos() - acknowledged.get(next - 1).nanos())
                .max().orElseThrow());
    }

    void assertNothingLost() {
        var promised = acknowledged.stream().map(Commit::number).toList();
        assertThat(site.ask("sql", "select number from numbers").text().lines()).containsAll(promised);
    }
}

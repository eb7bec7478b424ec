package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.demo.site.Site;
import org.quorate.systemtest.kit.Violations;

/** The commits that a {@link CommitLoop} on the site's client has had acknowledged. */
final class Commits implements AutoCloseable {
    private final Nodes nodes;
    private final Process loop;
    private final Queue<Commit> acknowledged = new ConcurrentLinkedQueue<>();
    private final Set<String> givenUp = new HashSet<>();

    private record Commit(String number, long nanos) {}

    Commits(Nodes nodes) throws IOException {
        this(nodes, Nodes.ADDRESS);
    }

    /** For a client that tries each of these addresses. */
    Commits(Nodes nodes, String... addresses) throws IOException {
        this.nodes = nodes;
        loop = nodes.site().client().start(Site.java(CommitLoop.class, addresses).toArray(String[]::new));
        Thread.ofPlatform().daemon().name("commits").start(() -> loop.inputReader().lines()
                .map(line -> line.split(" "))
                .forEach(words -> acknowledged.add(new Commit(words[0], Long.parseLong(words[1])))));
    }

    /** The longest time without a commit, from before the event until commits flow again after it. */
    Duration pauseDuring(Runnable event) {
        awaitMore();
        return pauseFrom(event);
    }

    /** The same if no commits flow before the event. */
    Duration pauseFrom(Runnable event) {
        int before = acknowledged.size() - 1;
        event.run();
        awaitMore();
        var commits = List.copyOf(acknowledged);
        long longest = 0;
        for (int i = before + 1; i < commits.size(); i++) {
            longest = Math.max(longest, commits.get(i).nanos() - commits.get(i - 1).nanos());
        }
        return Duration.ofNanos(longest);
    }

    /** The commits during an event are not owed, because an administrator is going to give them up. */
    void giveUp(Runnable event) {
        int before = acknowledged.size();
        event.run();
        acknowledged.stream().skip(before).map(Commit::number).forEach(givenUp::add);
    }

    /** Asks the primary, at the service's address. */
    void assertNoneLost() {
        assertAllIn(() -> nodes.site().client().run(Duration.ofSeconds(30), "psql", "-XAt", "-h", Nodes.ADDRESS, "-U",
                "postgres", "-c", "table t").text());
    }

    /** Compares the commits up to now with the rows of a table that is read afterwards. */
    void assertAllIn(Supplier<String> table) {
        var numbers = acknowledged.stream().map(Commit::number).filter(one -> !givenUp.contains(one)).toList();
        var rows = table.get().lines().collect(Collectors.toSet());
        assertThat(numbers).isNotEmpty();
        var lost = numbers.stream().filter(number -> !rows.contains(number)).toList();
        Violations.assertNone(lost.isEmpty() ? List.of() : List.of("acknowledged commits are lost: " + lost));
        System.out.println("none of " + numbers.size() + " acknowledged commits is lost");
    }

    private void awaitMore() {
        int wanted = acknowledged.size() + 20;
        nodes.await("commits", () -> acknowledged.size() >= wanted);
    }

    @Override
    public void close() {
        loop.descendants().forEach(ProcessHandle::destroy);
        loop.toHandle().destroy();
    }
}

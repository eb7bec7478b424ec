package org.quorate.rgmanager.core.readiness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.replication.AttributeWrites;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;

/** The readiness tests of this node, one at a time. Only while something is lacking are they repeated unasked. */
final class OwnTests {
    /** The pause before a repetition is this many times as long as the last test, up to {@link #LONGEST_PAUSE}. */
    private static final int PAUSE_FACTOR = 20;
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    private final CoreContext context;
    private final AttributeWrites writes;
    /** The services with a published finding. Each test includes them, so that its result replaces the last. */
    private final SortedSet<ServiceName> lacking = new TreeSet<>();
    /** The test that has not begun. One that has begun is too old for a new request. */
    private Optional<Test> next = Optional.empty();
    /** The test that the shell has not answered. */
    private Optional<Test> running = Optional.empty();
    /** When the latest test began. */
    private Moment began = Moment.START;
    /** No repetition begins before this. */
    private Moment pauseEnd = Moment.START;

    /** The services to test, whether the others are tested as far as that is cheap, and who waits for it. */
    private record Test(SortedSet<ServiceName> services, boolean survey, List<Runnable> waiting) {}

    OwnTests(CoreContext context, AttributeWrites writes) {
        this.context = context;
        this.writes = writes;
    }

    /** Runs {@code then} when the findings of a new test are on their way to the members. */
    void test(Collection<ServiceName> services, Runnable then) {
        var test = request(false);
        test.services().addAll(services);
        test.waiting().add(then);
    }

    void survey() {
        request(true);
    }

    /** A few seconds have passed. */
    void tick() {
        if (!lacking.isEmpty() && running.isEmpty() && !context.now().isBefore(pauseEnd)) {
            request(false);
        }
    }

    private Test request(boolean survey) {
        next = Optional.of(next.map(test -> new Test(test.services(), test.survey() || survey, test.waiting()))
                .orElseGet(() -> new Test(new TreeSet<>(), survey, new ArrayList<>())));
        return next.get();
    }

    void look() {
        if (running.isPresent() || next.isEmpty() || context.ending()) {
            return;
        }
        var test = next.get();
        running = next;
        next = Optional.empty();
        began = context.now();
        test.services().addAll(lacking);
        context.put(new ServicesEffect.TestReadiness(List.copyOf(test.services()), test.survey()));
    }

    void ended(Map<ServiceName, String> found) {
        var test = running.orElseThrow();
        running = Optional.empty();
        pauseEnd = context.now().plus(Collections.min(
                List.of(LONGEST_PAUSE, began.until(context.now()).multipliedBy(PAUSE_FACTOR))));
        var lacks = new TreeMap<>(found);
        // An agent that was installed since this manager read cluster.conf is of no use to it yet.
        test.services().forEach(service -> context.configuration().root(service).flatMap(TreeNode::lacking)
                .ifPresent(why -> lacks.putIfAbsent(service, why)));
        publish(lacks);
        test.waiting().forEach(Runnable::run);
    }

    private void publish(Map<ServiceName, String> lacks) {
        for (var service : List.copyOf(lacking)) {
            if (!lacks.containsKey(service)) {
                lacking.remove(service);
                context.say(Weight.EVENT, "this node no longer counts as not ready for " + service);
                writes.keep(AttributeNames.lack(service), Optional.empty());
            }
        }
        lacks.forEach((service, why) -> {
            if (lacking.add(service)) {
                context.say(Weight.EVENT, "this node is not ready for " + service + ": " + why);
            }
            writes.keep(AttributeNames.lack(service), Optional.of(why));
        });
    }
}

package org.quorate.tools.admin.walk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.walk.Journal;
import org.quorate.walk.Journal.Outcome;
import org.quorate.walk.WalkMode;
import org.quorate.walk.WalkStep;
import org.quorate.walk.WalkStep.Kind;
import org.quorate.walk.WalkStore;

/** A cluster of the nodes a, b and c with one service, which notes what a walk does to it, and judges each action. */
final class ModelCluster implements WalkStore.Values {
    static final String SERVICE = "service:<script>; 100% é|";
    static final List<String> NODES = List.of("a", "b", "c");
    static final Journal.Terms TERMS = new Journal.Terms(Duration.ofMinutes(1), Duration.ZERO, false, "alice");

    final Map<String, String> attributes = new HashMap<>();
    final Set<String> drained = new TreeSet<>();
    /** The nodes on which the command has begun, and whose reboot has not come to a good end. */
    final Set<String> unfit = new TreeSet<>();
    /** The nodes that say that they have nothing to do. */
    final Set<String> idle = new HashSet<>();
    final List<String> actions = new ArrayList<>();
    String owner = "c";
    /** The step that fails after it has begun, in words. */
    String failing = "";
    /** How many more actions fail because the driver's own ccsd is away. */
    int outages;
    /** How many more resumes are refused. */
    int refusals;
    /** The number of writes and actions until the driver loses its power. */
    int powerLeft = Integer.MAX_VALUE;
    /** The number of writes and actions until a colleague aborts. */
    int abortLeft = Integer.MAX_VALUE;
    long nowMs = 1000;
    private Ledger driven;
    private boolean troubled;
    private boolean isCcsdAway;

    /** The end of a driver. */
    static final class PowerCut extends Error {
        private static final long serialVersionUID = 1;
    }

    static List<WalkStep> plan(WalkMode mode) {
        var visit = mode.patches() ? List.of(Kind.DRAIN, Kind.RUN, Kind.REBOOT, Kind.RESUME, Kind.TRY)
                : List.of(Kind.DRAIN, Kind.FENCE, Kind.RESUME);
        var visits = NODES.stream().flatMap(node -> visit.stream().map(kind -> new WalkStep(kind, node)))
                .filter(step -> !step.equals(new WalkStep(Kind.TRY, "c")));
        return mode.patches() ? Stream.concat(NODES.stream().map(node -> new WalkStep(Kind.ASK, node)), visits).toList()
                : Stream.concat(visits, Stream.of(new WalkStep(Kind.RETURN, "c", SERVICE))).toList();
    }

    void order(WalkMode mode) throws IOException {
        var journal = Journal.of(mode.words(), "digest", plan(mode), nowMs);
        journal.agree(TERMS);
        new WalkStore(this).write(journal, "", "");
    }

    /** Drives the stored walk from a node, as a process that knows nothing else. */
    Journal drive(String self, boolean aborts) throws IOException, InterruptedException, Walk.Elsewhere {
        var store = new WalkStore(this);
        var ledger = new Ledger(store.read().orElseThrow(), store, () -> ++nowMs);
        if (aborts) {
            abortLeft = 0;
        }
        driven = ledger;
        troubled = ledger.journal().cleansUp();
        needPower();
        new Walk(ledger, new Steps(ledger, self), self, new Walk.Progress() {
            @Override
            public void begins(int index) {
                needPower();
            }

            @Override
            public void ended(int index) {
                needPower();
            }
        }).run();
        return ledger.journal();
    }

    /** Time passes here. The order to abort is stored, so each later driver finds it too. */
    private void needPower() {
        if (powerLeft-- == 0) {
            throw new PowerCut();
        } else if (driven != null && --abortLeft < 0) {
            driven.aborts().abort();
        }
    }

    @Override
    public String read(String node, String name) {
        return attributes.getOrDefault(node + name, "");
    }

    @Override
    public void write(String node, String name, String value) {
        needPower();
        assertThat(name + value).hasSizeLessThanOrEqualTo(1024);
        attributes.compute(node + name, (_, _) -> value.isEmpty() ? null : value);
    }

    private final class Steps implements Walk.Actions {
        private final Ledger ledger;
        private final String self;

        Steps(Ledger ledger, String self) {
            this.ledger = ledger;
            this.self = self;
        }

        @Override
        public Walk.Taken take(int index) throws IOException, InterruptedException, Walk.Elsewhere {
            var step = ledger.journal().step(index);
            if (step.kind() == Kind.ASK) {
                return idle.contains(step.node()) ? Walk.Taken.skipped("") : Walk.Taken.PASSED;
            } else if (step.fences() && step.node().equals(self)) {
                throw new Walk.Elsewhere("own node");
            }
            assertThat(step.restores() || !troubled).as("after a failure: " + step.words()).isTrue();
            boolean aborted = ledger.journal().isAborted();
            ledger.begin(index);
            assertThat(step.restores() || !aborted).as("after an abort: " + step.words()).isTrue();
            needPower();
            isCcsdAway = outages-- > 0;
            if (isCcsdAway) {
                throw new IOException("Connection refused");
            } else if (step.kind() == Kind.RESUME && refusals-- > 0) {
                throw new IOException("it is still drained");
            }
            actions.add(step.words());
            act(step);
            needPower();
            if (Thread.interrupted()) {
                throw new InterruptedException();
            } else if (step.words().equals(failing)) {
                troubled = true;
                throw new IOException(SERVICE.repeat(40));
            }
            if (step.kind() == WalkStep.Kind.REBOOT) {
                unfit.remove(step.node());
            }
            return Walk.Taken.PASSED;
        }

        private void act(WalkStep step) {
            String node = step.node();
            assertThat(idle).as(step.words()).doesNotContain(step.restores() ? "" : node);
            switch (step.kind()) {
                case DRAIN -> {
                    drained.add(node);
                    assertThat(drained).hasSize(1);
                    moveTo(owner.equals(node) ? node.equals("a") ? "b" : "a" : owner);
                }
                case RUN, REBOOT, FENCE -> {
                    assertThat(drained).as(step.words()).containsExactly(node);
                    if (step.patches()) {
                        unfit.add(node);
                    }
                }
                case RESUME -> {
                    assertThat(unfit).as("an unfit node is resumed").doesNotContain(node);
                    drained.remove(node);
                    ledger.journal().resume(node);
                }
                case TRY -> new StepChooser(ledger.journal()).nextUnpatched(owner::equals).ifPresent(_ -> moveTo(node));
                case RETURN, MOVE -> moveTo(node);
                case ASK, CRASH -> throw new AssertionError(step);
            }
        }

        private void moveTo(String node) {
            if (!node.equals(owner)) {
                ledger.journal().down(SERVICE, owner, ledger.now());
                owner = node;
                ledger.journal().up(SERVICE, node, ledger.now());
            }
        }

        @Override
        public Walk.Taken stop(int index) {
            return new Walk.Taken(Outcome.STOPPED, "");
        }

        @Override
        public Walk.Taken keepDrained(int index) {
            return Walk.Taken.skipped("");
        }

        @Override
        public Optional<String> trouble() {
            return Optional.of("ccsd does not answer").filter(_ -> isCcsdAway);
        }

        @Override
        public void awaitServices() {
            needPower();
        }

        @Override
        public String scrub(String detail) {
            return detail;
        }
    }
}

package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.health.ClusterStatus;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.system.Boot;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.core.Boots;
import org.quorate.walk.Journal;
import org.quorate.walk.Journal.Outcome;
import org.quorate.walk.PastWalks;
import org.quorate.walk.WalkProcesses;
import org.quorate.walk.WalkStep.Kind;
import org.quorate.walk.WalkStore;

/** Follows the open walk from a terminal. The walk does not depend on it. */
final class Watcher {
    static final String HOW_TO_FOLLOW = "'quorate drill --continue' on any member";

    private static final Duration LOOK = Duration.ofMillis(250);
    private static final int LOOKS_PER_ROUND = 4;
    /** The members start a driver sooner, unless they hang. */
    private static final Duration VACANCY = Duration.ofSeconds(25);
    private static final Duration REMOVAL = Duration.ofSeconds(20);

    private final ActiveConfig active;
    private final String self;
    private final boolean showsOutput;
    private final Consumer<String> say;
    private final WalkStore.Values values;
    private final WalkStore store;
    private final Set<Integer> announced = new HashSet<>();
    private final Set<Integer> reported = new HashSet<>();
    private Journal journal;
    /** The output of the step that was announced last, if that runs a command. */
    private Optional<CommandOutput> output = Optional.empty();
    private String waiting = "";
    private String relayed = "";
    private Moment driven = Clock.MONOTONIC.now();

    Watcher(ActiveConfig active, String self, Journal journal, boolean showsOutput, Consumer<String> say) {
        this.active = active;
        this.self = self;
        this.journal = journal;
        this.showsOutput = showsOutput;
        this.say = say;
        values = WalkStore.Values.of(active.paths());
        store = new WalkStore(values);
        journal.indexes().filter(index -> journal.ending(index).isPresent()).forEach(reported::add);
    }

    /** The journal as it was read last. */
    Journal journal() {
        return journal;
    }

    /** Prints the steps until the walk is over, or cannot be followed from this node. */
    Conclusion follow() throws InterruptedException {
        var heard = Clock.MONOTONIC.now();
        for (int looks = 0; journal.overMs() == 0; looks++) {
            try {
                var now = read();
                if (now.isEmpty()) {
                    return unfinished("it has ended unseen; 'quorate history' says how");
                }
                journal = now.get();
                print();
                if (isAboutToEndThisLogin()) {
                    return goesOn(self + " is about to " + (journal.mode().patches() ? "reboot" : "be fenced"));
                } else if (looks % LOOKS_PER_ROUND == 0 && journal.overMs() == 0) {
                    attend(active.status());
                }
                heard = Clock.MONOTONIC.now();
            } catch (IOException silent) {
                if (output.flatMap(CommandOutput::answer).filter(text -> text.contains(" running ")).isPresent()) {
                    heard = Clock.MONOTONIC.now();
                } else if (!Clock.MONOTONIC.now().isBefore(heard.plus(patience()))) {
                    return goesOn(silent.getMessage());
                }
            }
            Thread.sleep(journal.overMs() == 0 ? LOOK : Duration.ZERO);
        }
        acknowledge();
        return Conclusion.of(journal);
    }

    /** A patch may restart this node's daemons. */
    private Duration patience() {
        return journal.terms().map(Journal.Terms::timeout).orElse(Duration.ZERO).plus(VACANCY);
    }

    private static Conclusion unfinished(String message) {
        return new Conclusion(Conclusion.Result.UNFINISHED, message);
    }

    private static Conclusion goesOn(String why) {
        return unfinished(why + ". It goes on by itself; follow it with " + HOW_TO_FOLLOW);
    }

    /** This node keeps the journal within a moment of its removal. */
    private Optional<Journal> read() throws IOException, InterruptedException {
        var open = store.read().filter(one -> one.beganMs() == journal.beganMs());
        var past = new PastWalks(active.paths());
        for (int tries = 0; open.isEmpty() && tries < 3 * LOOKS_PER_ROUND; tries++) {
            Thread.sleep(LOOK);
            open = past.find(journal.beganMs());
        }
        return open;
    }

    private void print() {
        journal.indexes().filter(index -> journal.ending(index).isPresent() && !reported.contains(index))
                .sorted(Comparator.comparingLong(index -> journal.ending(index).orElseThrow().atMs()))
                .forEachOrdered(this::report);
        var turn = new StepChooser(journal).next("");
        if (turn instanceof StepChooser.Take(int index) && journal.overMs() == 0 && announce(index)) {
            output.ifPresent(CommandOutput::start);
        }
    }

    private boolean announce(int index) {
        if (!announced.add(index)) {
            return false;
        }
        output.ifPresent(CommandOutput::finish);
        say.accept("Step " + (index + 1) + " of " + journal.steps().size() + ": " + journal.step(index).words());
        output = Optional.of(journal.step(index)).filter(step -> step.kind() == Kind.RUN && showsOutput)
                .map(step -> new CommandOutput(step.node(), journal.beganMs(), index, say));
        return true;
    }

    private void report(int index) {
        reported.add(index);
        var end = journal.ending(index).orElseThrow();
        if (end.outcome() != Outcome.SKIPPED || !end.detail().isEmpty()) {
            announce(index);
            output.ifPresent(CommandOutput::finish);
            output = Optional.empty();
        }
        if (!end.detail().isEmpty()) {
            say.accept("  " + (end.outcome() == Outcome.FAILED ? "Failed: " : "") + end.detail());
        }
    }

    /** A fencing gives no warning, so the command leaves as soon as the visit to its own node begins. */
    private boolean isAboutToEndThisLogin() throws IOException {
        if (journal.cleansUp() || !(new StepChooser(journal).next("") instanceof StepChooser.Take(int next))
                || !journal.step(next).node().equals(self)) {
            return false;
        }
        String boot = Boots.word(self, Boot.ofUserSpace());
        return journal.indexes().filter(index -> journal.step(index).node().equals(self)
                && journal.ending(index).isEmpty()).anyMatch(index -> journal.beginning(index)
                        .map(one -> journal.step(index).kind() != Kind.RUN && (" " + one.mark() + " ")
                                .contains(" " + boot + " ")).orElse(journal.step(index).fences()));
    }

    /** Says what the driver waits for, starts one if none comes, and speaks for a node whose rgmanager is stopped. */
    private void attend(ClusterStatus status) throws IOException, InterruptedException {
        var managers = status.nodes().stream().filter(ClusterStatus.Node::rgmanager).map(ClusterStatus.Node::name)
                .toList();
        String said = "";
        for (int at = 0; at < managers.size() && said.isEmpty(); at++) {
            said = values.read(managers.get(at), WalkNote.DRIVER);
        }
        if (!said.isEmpty() || !status.quorum().quorate()) {
            driven = Clock.MONOTONIC.now();
        } else if (!Clock.MONOTONIC.now().isBefore(driven.plus(VACANCY))) {
            driven = Clock.MONOTONIC.now();
            System.err.println("quorate: still waiting: no member drives it; see /var/log/cluster/walk.log");
            new WalkProcesses(active.paths()).startDriver();
        }
        if (!said.isEmpty() && !said.equals(WalkNote.AT_WORK) && !said.equals(waiting)) {
            System.err.println(said);
        }
        waiting = said;
        var answer = output.flatMap(CommandOutput::answer).filter(text -> !text.equals(relayed));
        if (answer.isPresent() && new StepChooser(journal).next("") instanceof StepChooser.Take(int index)
                && !managers.contains(journal.step(index).node())) {
            relayed = answer.get();
            values.write("", NodeTurns.RELAYED, relayed);
        }
    }

    /** Tells the driver that the end was seen, and waits for the removal, so that the next command finds no walk. */
    private void acknowledge() throws InterruptedException {
        var limit = Clock.MONOTONIC.now().plus(REMOVAL);
        try {
            if (isStored() && !journal.isSeen()) {
                values.write("", Driver.SEEN, Long.toString(journal.beganMs()));
            }
            while (isStored() && Clock.MONOTONIC.now().isBefore(limit)) {
                Thread.sleep(LOOK);
            }
            values.write("", Driver.SEEN, "");
        } catch (IOException _) {
            // The report is complete.
        }
    }

    private boolean isStored() throws IOException {
        return store.note().filter(note -> note.id() == journal.beganMs()).isPresent();
    }
}

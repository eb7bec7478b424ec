package org.quorate.tools.admin.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.cli.ShortList;
import org.quorate.event.EventText;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.cli.JsonText;
import org.quorate.tools.cli.Table;

/**
 * One change on its course: its effect is printed, it is refused or carried out, and the services that it touches
 * settle or fail.
 *
 * @param together whether the reader of {@code progress} also gets the refusal, whose reasons are then not repeated
 */
record ChangeRun(boolean dryRun, Consent consent, Undoing undoing, Paths paths, PrintWriter progress,
        boolean together) {
    /** How a run has ended. Any failure but that of a service is an {@link IOException} instead. */
    enum Result {
        DONE(0),
        UNCHANGED(0),
        PREDICTED(0),
        FAILED(1),
        UNDONE(1),
        REFUSED(4),
        UNSETTLED(5);

        private final int exitStatus;

        Result(int exitStatus) {
            this.exitStatus = exitStatus;
        }

        int exitStatus() {
            return exitStatus;
        }
    }

    record End(Result result, String message) {
        Optional<PlannedChange.Undo> wayBack(PlannedChange change) {
            return change.undo().filter(undo -> result != Result.FAILED || undo.afterFailure()
                    && change.goal().look().filter(PlannedChange.Whereabouts::overtaken).isEmpty());
        }

        String json(PlannedChange change) {
            var effect = change.effect();
            boolean changed = change.changes() && result != Result.REFUSED && result != Result.UNDONE;
            return JsonText.of(JsonText.object("result", result.name().toLowerCase(Locale.ROOT),
                    "changed", changed, "message", message,
                    "notes", effect.notes(), "services", effect.services().stream().map(one -> JsonText.object(
                            "name", one.name(), "interrupted", one.interrupted(), "stranded", one.stranded(),
                            "stops", one.stops(), "lines", one.lines())).toList(),
                    "needsForce", effect.objections(), "needsOptions", Consent.optionsFor(effect.allObjections()),
                    "undo", wayBack(change).filter(_ -> changed).map(PlannedChange.Undo::words).orElse(List.of())));
        }
    }

    /** The services of one change, from its beginning. */
    interface Watch {
        /** Waits until they have passed a check, or one has failed. */
        End await() throws IOException;

        /** The agent's error if one has failed by now. */
        Optional<String> failure();
    }

    /** Without {@code watching}, the run does not wait. */
    End run(PlannedChange change, Optional<Function<Touched, Watch>> watching)
            throws IOException, InterruptedException {
        var effect = change.effect();
        var preview = change.changes() ? effect.lines() : effect.notes();
        var unanswered = consent.unanswered(effect);
        boolean fails = effect.fails() && (dryRun || !consent.covers(Key.FAILURE));
        // Nobody is asked to give up data for a change that would be refused afterwards.
        if (!unanswered.isEmpty() && !(fails && unanswered.stream().anyMatch(one -> one.key() == Key.DATA_LOSS))) {
            var reasons = unanswered.stream().map(Objection::text).toList();
            print(together ? effect.linesBesideObjections() : preview);
            return new End(Result.REFUSED, "nothing was changed, because " + String.join("; ", reasons)
                    + (reasons.getLast().endsWith("?") ? "" : ".") + " To go ahead, add "
                    + String.join(" ", Consent.optionsFor(unanswered)));
        }
        if (fails) {
            print(together ? effect.linesBesideFailure() : preview);
            throw new IOException("nothing was changed: " + effect.failure());
        }
        print(preview);
        if (dryRun) {
            return new End(change.changes() ? Result.PREDICTED : Result.UNCHANGED, "Nothing was changed.");
        }
        var began = Clock.MONOTONIC.now();
        var end = carryOut(change, watch(change, watching));
        if (end.result().exitStatus() == 0 || change.undo().isEmpty()) {
            return end;
        } else if (end.wayBack(change).isEmpty()) {
            return new End(end.result(), end.message() + "; 'quorate status' says what to do");
        }
        var kept = new End(end.result(),
                end.message() + "; to undo the change, run: " + change.undo().get().command());
        return switch (undoing) {
            case Undoing.Never() -> kept;
            case Undoing.Always _ -> undo(change, end, Consent.ALL, watching, began);
            // Taking back a start would only disable the service, which ends the cluster's own retries.
            case Undoing.IfSafe rule when rule.wereDown(effect.touched()) && !change.undo().get().isRollback() -> kept;
            case Undoing.IfSafe rule -> {
                var obstacle = end.result() == Result.FAILED ? rule.obstacle(effect.touched())
                        : Optional.of("nothing has failed yet, and a stop could cut a recovery short");
                obstacle.ifPresent(why -> progress.println("Nothing is undone, because " + why + "."));
                yield obstacle.isPresent() ? kept : undo(change, end, Undoing.IfSafe.CONSENT, watching, began);
            }
        };
    }

    private static Optional<Watch> watch(PlannedChange change, Optional<Function<Touched, Watch>> watching) {
        return watching.filter(_ -> change.settles()).map(one -> one.apply(change.effect().touched()));
    }

    private void print(List<String> lines) {
        lines.forEach(line -> progress.println(Table.printable(line)));
    }

    private End carryOut(PlannedChange change, Optional<Watch> watch) throws IOException, InterruptedException {
        try {
            change.action().run(progress);
        } catch (IOException failed) {
            return afterFailedOrder(change, watch, failed);
        }
        if (!change.changes()) {
            return new End(Result.UNCHANGED, "Nothing was changed.");
        }
        if (watch.isEmpty()) {
            return new End(Result.DONE, "Done.");
        }
        var end = watch.get().await();
        return end.result() != Result.DONE ? end : change.goal().look().filter(now -> !now.arrived())
                .map(now -> new End(Result.FAILED, "the change did not last: " + now.words())).orElse(end);
    }

    /** An order can fail half way without any agent's error, as when its target loses power. */
    private End afterFailedOrder(PlannedChange change, Optional<Watch> watch, IOException failed) throws IOException {
        var error = watch.flatMap(Watch::failure);
        if (error.isPresent()) {
            return new End(Result.FAILED, error.get());
        }
        var found = change.goal().look();
        if (found.filter(now -> !now.untouched()).isEmpty()) {
            if (undoing instanceof Undoing.Always && change.undo().isPresent()) {
                progress.println("Nothing is undone, because " + found.map(now -> now.words() + " as before.")
                        .orElse("the order itself has failed; 'quorate status' shows what it has left."));
            }
            throw failed;
        }
        if (watch.isPresent()) {
            // The cluster may still be recovering the service, and takes no move until then.
            watch.get().await();
        }
        return new End(Result.FAILED, failed.getMessage() + whereabouts(change, "; after that, "));
    }

    private static String whereabouts(PlannedChange change, String lead) {
        return change.goal().look().map(now -> lead + now.words()).orElse("");
    }

    private End undo(PlannedChange change, End failure, Consent given, Optional<Function<Touched, Watch>> watching,
            Moment began) throws InterruptedException {
        var undo = change.undo().orElseThrow();
        var touched = change.effect().touched();
        boolean wereDown = undoing.wereDown(touched) && undo.isRollback();
        progress.println("Undoing the change: " + undo.command());
        End end;
        try {
            var back = undo.planner().plan(paths);
            var harm = given.unanswered(back.effect());
            if (!harm.isEmpty()) {
                return new End(Result.FAILED, failure.message() + "; the change was not undone, because "
                        + harm.getFirst().text() + "; to undo it, run: " + undo.command());
            }
            // The lines about services would describe them in the middle of their failure.
            print(back.effect().notes());
            var watch = watch(back, watching);
            end = new ChangeRun(false, given, Undoing.NEVER, paths, progress, together)
                    .carryOut(back, watch.filter(_ -> !wereDown));
            if (wereDown && watch.isPresent()) {
                // They may well fail again, as they did before the change.
                watch.get().await();
            }
        } catch (IOException failed) {
            end = new End(Result.FAILED, failed.getMessage());
        }
        if (end.result().exitStatus() != 0) {
            return new End(Result.FAILED, failure.message() + "; the undoing has failed too: " + end.message()
                    + whereabouts(change, "; now "));
        }
        return new End(Result.UNDONE, failure.message() + "; the change was undone"
                + (wereDown ? "; for a repair in several steps, add --no-undo" : outage(change, began)));
    }

    /** The restart of a single resource leaves no event, so the only bound is the time of the whole command. */
    private String outage(PlannedChange change, Moment began) {
        var services = undoing.ranBefore(Touched.ofServices(change.effect().services().stream()
                .map(one -> ServiceName.parse(one.name())).toList()));
        return services.isEmpty() ? "" : ", after an outage of " + ShortList.ofServices(services) + " of up to "
                + EventText.time(began.until(Clock.MONOTONIC.now()).toMillis());
    }
}

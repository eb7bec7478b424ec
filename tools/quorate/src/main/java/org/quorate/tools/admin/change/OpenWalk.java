package org.quorate.tools.admin.change;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.walk.WalkStore;

/** The objection to a change that crosses an open drill or patch, and the ownership of that walk's drain. */
public record OpenWalk(Paths paths) {
    /** The variable that holds the walk's id while its command runs. What that command does is part of the walk. */
    public static final String VARIABLE = "QUORATE_WALK";

    private static final List<String> REPAIRS = Stream.of("start", "resume", "accept", "fence confirm", "service clear",
            "service accept-disk", "service overrule", "service resume", "service start", "service unlock")
            .map("quorate "::concat).toList();

    private WalkStore.Values values() {
        return WalkStore.Values.of(paths);
    }

    /** Without an answer from rgmanager, the change itself says what is missing. */
    private Optional<WalkNote> note() {
        try {
            return new WalkStore(values()).note();
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /**
     * Objects to a change by this command. A repair that interrupts no service goes through, so that a walk that waits
     * for it can go on. A drain counts even if the node is drained already.
     */
    PlannedChange objectTo(PlannedChange change, String command) {
        return (crosses(change, command) ? note() : Optional.<WalkNote>empty())
                .filter(walk -> !walk.has(System.getenv(VARIABLE)))
                .map(walk -> change.with(change.effect().risking(Key.OPEN_DRILL, "it crosses 'quorate " + walk.command()
                        + "' (" + walk.progress() + "); wait for its end, or run 'quorate drill --abort'")))
                .orElse(change);
    }

    static boolean crosses(PlannedChange change, String command) {
        return command.equals("quorate node drain") || change.changes() && (!REPAIRS.contains(command)
                || change.effect().services().stream().anyMatch(Effect.Service::interrupted));
    }

    /** Notes that the caller has drained a node, so that no open walk lifts that, or has resumed it. */
    public void adopt(String node, boolean drained) throws IOException {
        var walk = note();
        if (walk.isPresent() && isAdopted(node) != drained) {
            String id = Long.toString(walk.get().id());
            var earlier = List.of(values().read("", WalkNote.ADOPTED).split(" "));
            var others = earlier.stream().skip(1).filter(one -> earlier.getFirst().equals(id) && !one.equals(node));
            values().write("", WalkNote.ADOPTED, Stream.of(Stream.of(id), others, Stream.of(node).filter(_ -> drained))
                    .flatMap(some -> some).collect(Collectors.joining(" ")));
        }
    }

    /** Whether somebody else has drained this node during the open walk. */
    public boolean isAdopted(String node) throws IOException {
        String adopted = values().read("", WalkNote.ADOPTED);
        return note().filter(walk -> walk.isAdopted(node, adopted)).isPresent();
    }
}

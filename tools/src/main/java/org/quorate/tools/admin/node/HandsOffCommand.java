package org.quorate.tools.admin.node;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.whatif.Plan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate pause} and {@code quorate resume}. */
public sealed class HandsOffCommand implements Callable<Integer> {
    private final boolean pauses;

    @Mixin
    private ChangeOptions options;

    @Parameters(arity = "0..1", paramLabel = "NODE", description = "By default all nodes.")
    private Optional<String> node = Optional.empty();

    /** {@code quorate pause}. */
    @Command(name = "pause", description = "Take the cluster's hands off the services, which keep running.")
    public static final class Pause extends HandsOffCommand {
        /** For picocli. */
        public Pause() {
            super(true);
        }
    }

    /** {@code quorate resume}. */
    @Command(name = "resume", description = "End that pause.")
    public static final class Resume extends HandsOffCommand {
        /** For picocli. */
        public Resume() {
            super(false);
        }
    }

    private HandsOffCommand(boolean pauses) {
        this.pauses = pauses;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        return options.run(paths -> {
            var active = ActiveConfig.read(paths);
            if (node.isPresent()) {
                active.node(node.get());
            }
            var status = active.quorateStatus();
            var change = active.planned(List.of(new Plan.Step(pauses ? Plan.Action.HANDS_OFF : Plan.Action.HANDS_ON,
                    "", node.orElse(""))));
            var nodes = node.map(List::of).orElse(active.names().nodes());
            boolean isSo = status.servicesKnown() && change.effect().equals(Effect.NONE)
                    && nodes.stream().allMatch(one -> status.isHandsOff(one) == pauses);
            return isSo ? PlannedChange.none((pauses ? "Paused already: " : "Not paused: ") + String.join(", ", nodes)
                    + ".") : change;
        });
    }
}

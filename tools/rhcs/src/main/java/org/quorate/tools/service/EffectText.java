package org.quorate.tools.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.prediction.Preview;
import org.quorate.prediction.SwitchoverLoss;
import org.quorate.protocol.rgmanager.ServiceChange;

/** The preview of a plan's effect on running services, as lines for people. */
public final class EffectText {
    private static final String INDENT = "  ";
    private static final int MOST_WARNINGS = 20;

    private EffectText() {}

    /** The lines of a dry run; at least one. */
    public static List<String> of(Preview preview, IntFunction<String> nodeName) {
        if (!preview.unknown().isEmpty()) {
            return List.of("Services: effect unknown, because " + preview.unknown());
        } else if (preview.services().isEmpty()) {
            return List.of("Services: there are none");
        }
        var lines = new ArrayList<>(List.of("Services:"));
        preview.services().forEach(change -> change.lines(nodeName).forEach(line -> lines.add(INDENT + line)));
        preview.notes().forEach(remark -> lines.add(INDENT + "note: " + remark));
        preview.losses().stream().flatMap(SwitchoverLoss::lines).distinct()
                .forEach(loss -> lines.add(INDENT + "note: " + loss));
        String interrupted = names(preview, ServiceChange::interrupts);
        lines.add(interrupted.isEmpty() ? "No running service is interrupted." : "Interrupted: " + interrupted);
        Optional.of(names(preview, Preview::strands)).filter(names -> !names.isEmpty())
                .ifPresent(names -> lines.add("Not running afterwards: " + names));
        return lines;
    }

    private static String names(Preview preview, Predicate<ServiceChange> which) {
        return preview.services().stream().filter(which).map(change -> change.service().text())
                .collect(Collectors.joining(", "));
    }

    /** A line for each of these services that is interrupted; those that stay down come first, as warnings. */
    public static List<String> warnings(Stream<ServiceChange> changes, IntFunction<String> nodeName) {
        var lines = changes.filter(ServiceChange::interrupts).sorted(Comparator.comparing(one -> !Preview.strands(one)))
                .map(one -> (Preview.strands(one) ? "Warning: " : "Note: ") + one.lines(nodeName).getFirst()).toList();
        return lines.size() <= MOST_WARNINGS ? lines : Stream.concat(lines.stream().limit(MOST_WARNINGS),
                Stream.of("Note: " + (lines.size() - MOST_WARNINGS) + " more services are interrupted.")).toList();
    }
}

package org.quorate.rgmanager.core.probe;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.agreement.GroupMessage.Probed;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.part.PartNames;
import org.quorate.rgmanager.core.probe.Reading.State;
import org.quorate.rgmanager.core.tree.TreeNode;

/** The readings of some members in one round, by which this node judges its own. */
final class OtherReadings {
    /** The objects that a status check has found stopped on any of them. */
    private final SortedSet<String> inactive = new TreeSet<>();
    /** The other {@linkplain Reading#answer answers} of their status checks. */
    private final SortedSet<String> suspect = new TreeSet<>();
    /** By the name of a part, the different identities that they have told. */
    private final SortedMap<String, List<Identity>> identities = new TreeMap<>();

    /** This node's first report of a round. */
    static Probed of(long round, Collection<Evidence> own) {
        var identities = new TreeMap<String, String>();
        readings(own.stream().filter(evidence -> evidence.scope().mayRunHere()))
                .filter(reading -> reading.is(State.INACTIVE) && reading.identity().isKnown())
                .forEach(reading -> PartNames.identified(reading.use())
                        .ifPresent(part -> identities.put(part.name(), reading.identity().text())));
        // The owner's success is no echo, but its failure shows as well as any other that the check can fail.
        var ofStandby = own.stream().filter(evidence -> !evidence.scope().isHeldHere());
        return new Probed(round, checks(own.stream(), State.INACTIVE).map(Reading::object).toList(),
                readings(own.stream()).noneMatch(OtherReadings::dependsOnOthers),
                checks(ofStandby, State.ACTIVE, State.ERROR).map(Reading::answer).toList(), identities);
    }

    private static Stream<Reading> readings(Stream<Evidence> own) {
        return own.flatMap(evidence -> evidence.readings().stream());
    }

    private static Stream<Reading> checks(Stream<Evidence> own, State... states) {
        return readings(own).filter(reading -> reading.isOfStatusCheck() && reading.is(states));
    }

    private static boolean dependsOnOthers(Reading reading) {
        return !reading.isOfRole() && reading.is(State.ACTIVE, State.MISPLACED, State.ERROR);
    }

    void add(Probed report) {
        inactive.addAll(report.inactive());
        suspect.addAll(report.suspect());
        report.identities().forEach((part, text) -> {
            var known = identities.computeIfAbsent(part, _ -> new ArrayList<>());
            if (!known.contains(new Identity(text))) {
                known.add(new Identity(text));
            }
        });
    }

    /** Whether a standby's check of a resource has passed, and no member's has shown that it can fail. */
    boolean leavesOpen(TreeNode use) {
        String object = Reading.objectOf(use);
        return suspect.contains(Reading.answer(State.ACTIVE, object)) && !inactive.contains(object);
    }

    /** Lets these reports count for this node's readings of a service. */
    void applyTo(Evidence own) {
        own.readings().stream().filter(OtherReadings::dependsOnOthers).forEach(reading -> {
            own.credibility().compare(reading, inactive, suspect);
            own.identities().compare(reading, identities);
        });
    }
}

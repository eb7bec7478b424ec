package org.quorate.tools.pacemaker.service;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.tools.pacemaker.cib.Score;
import org.quorate.tools.pacemaker.cib.Seconds;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Tag;
import org.quorate.tools.pacemaker.resource.Actions.Recovery;

/**
 * The recovery of a service and its members. Pacemaker restarts a failed resource with those that are ordered after it,
 * and counts the failures of each. An independent subtree does the same, where it holds all that must restart.
 */
final class Restarts {
    /** A subtree's restarts are counted only with an expiry. This one stands for none. */
    private static final String NO_EXPIRY = "1y";

    private final Service service;
    private final Nesting nesting;
    /** The members that restart without their service. */
    private final Set<Member> independent = new HashSet<>();
    private final Recovery recovery;

    /** After so many failures within so many seconds it moves; 0 seconds is for ever. */
    private record Limit(int failures, long seconds) {
        static final Limit NONE = new Limit(Score.INFINITY, 0);

        static Limit of(Member member) {
            Values options = member.resource.settings().inherited();
            int threshold = options.number("migration-threshold").orElse(0);
            return threshold <= 0 || threshold == Score.INFINITY ? NONE
                    : new Limit(threshold, Seconds.parse(options.word("failure-timeout", "0")).orElse(0));
        }
    }

    Restarts(Service service, Nesting nesting) {
        this.service = service;
        this.nesting = nesting;
        Set<Member> separable = separable();
        separable.stream().filter(member -> limit(member).equals(Limit.NONE)).forEach(independent::add);
        // A subtree that has used up its restarts fails the service, which must then move. So it also moves at the
        // first failure of any other member, and that is close enough only for storage and addresses.
        List<Member> others = service.members.stream()
                .filter(member -> member.actions.hasCheck() && !separable.contains(member)).toList();
        Recovery asked = service.members.stream().map(this::recovery).max(Comparator.naturalOrder()).orElseThrow();
        boolean ownLimits = asked == Recovery.RELOCATE || asked == Recovery.RESTART
                && others.stream().allMatch(Restarts::isBasic) && separable.stream()
                        .anyMatch(member -> !independent.contains(member) && !isBasic(member));
        if (ownLimits) {
            independent.addAll(separable);
        }
        this.recovery = ownLimits ? Recovery.RELOCATE : asked;
    }

    /** A service without an owner has nowhere to move. */
    private Limit limit(Member member) {
        return service.hasOwner() ? Limit.of(member) : Limit.NONE;
    }

    private Recovery recovery(Member member) {
        Recovery asked = service.hasOwner() ? member.actions.recovery() : Recovery.RESTART;
        return asked == Recovery.RESTART && limit(member).failures() == 1 ? Recovery.RELOCATE : asked;
    }

    private static boolean isBasic(Member member) {
        return member.resource.agent().isOcf("IPaddr", "IPaddr2", "IPv6addr", "Filesystem", "LVM", "LVM-activate",
                "Raid1", "drbd");
    }

    /** The members that could be independent subtrees. */
    private Set<Member> separable() {
        var separable = new HashSet<Member>();
        service.members.stream().filter(member -> member.actions.hasCheck() && recovery(member) == Recovery.RESTART)
                .filter(member -> service.hasPrimary ? !member.replicated : nesting.parent(member).isPresent())
                .forEach(separable::add);
        for (Link order : service.orders) {
            List<Member> around = nesting.lineage(order.follower().member());
            nesting.lineage(order.leader().member()).stream().filter(member -> !around.contains(member))
                    .forEach(separable::remove);
        }
        for (Member member : service.members) {
            if (member.awaited) {
                // Only a restart of the whole service restarts those that depend on it.
                nesting.lineage(member).forEach(separable::remove);
            } else if (member.actions.hasCheck()
                    && (recovery(member) != Recovery.RESTART || !limit(member).equals(Limit.NONE))) {
                // A subtree around it would absorb the failure that must reach the service.
                nesting.lineage(member).stream().skip(1).forEach(separable::remove);
            }
        }
        return separable;
    }

    /** Sets the attributes of the service, and notes how it differs. */
    void set(Tag tag) {
        List<Member> joint = nesting.members().stream().filter(member -> !independent.contains(member)).toList();
        List<Limit> limits = joint.stream().map(this::limit).distinct()
                .sorted(Comparator.comparingInt(Limit::failures)).toList();
        if (recovery != Recovery.RESTART) {
            tag.set("recovery", recovery.name().toLowerCase(Locale.ROOT));
            note(joint, member -> recovery(member) != recovery, recovery == Recovery.RELOCATE
                    ? "moves the service at once, without a restart in place" : "disables the service");
        } else {
            Limit lowest = limits.getFirst();
            if (!lowest.equals(Limit.NONE)) {
                tag.set("max_restarts", lowest.failures() - 1);
            }
            if (lowest.seconds() > 0) {
                tag.set("restart_expire_time", lowest.seconds());
            }
            note(joint, member -> !limit(member).equals(lowest), "counts toward the lowest migration-threshold in the"
                    + " service, which then moves sooner");
            note(joint, member -> nesting.parent(member).isPresent() || service.hasPrimary && !member.replicated,
                    "also restarts resources that Pacemaker would leave running");
        }
        if (!service.hasOwner() && service.members.stream().anyMatch(member -> !Limit.of(member).equals(Limit.NONE)
                || member.actions.recovery() != Recovery.RESTART)) {
            service.notes.approximated(service.origin(), "a failed instance is always restarted, whatever"
                    + " migration-threshold and on-fail say");
        }
    }

    private void note(List<Member> members, Predicate<Member> which, String consequence) {
        String names = members.stream().filter(member -> member.actions.hasCheck() && which.test(member))
                .map(member -> member.name).collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            service.notes.approximated(service.origin(), "a failed check of " + names + " " + consequence);
        }
    }

    /** Sets the attributes of a member. */
    void set(Member member, Tag tag) {
        if (independent.contains(member)) {
            tag.set("__independent_subtree", 1);
            Limit limit = limit(member);
            if (!limit.equals(Limit.NONE)) {
                tag.set("__max_restarts", limit.failures() - 1)
                        .set("__restart_expire_time", limit.seconds() > 0 ? Long.toString(limit.seconds()) : NO_EXPIRY);
            }
        }
    }
}

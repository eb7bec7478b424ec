package org.quorate.tools.pacemaker.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Resource.Kind;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;
import org.quorate.tools.pacemaker.output.Tag;
import org.quorate.tools.pacemaker.resource.Actions;
import org.quorate.tools.pacemaker.resource.Check;
import org.quorate.tools.pacemaker.resource.KernelLocks;
import org.quorate.tools.pacemaker.resource.Notification;
import org.quorate.tools.pacemaker.resource.Obstacles;
import org.quorate.tools.pacemaker.resource.Options;
import org.quorate.tools.pacemaker.resource.ResourceTags;

/** Sorts the resources into members of services, checks, notifications, and those that are left out. */
final class Members {
    private final Map<Origin, String> refused;
    private final Notes notes;
    private final Values operationDefaults;
    private final boolean lockDaemonsVanish;
    private final ResourceTags tags = new ResourceTags();
    private final List<Member> all = new ArrayList<>();
    private final Map<Resource, List<Member>> within = new HashMap<>();
    /** The resources that are left out, or contain one that is. */
    private final Set<Resource> incomplete = new HashSet<>();
    private final List<Check> checks = new ArrayList<>();
    /** The node attributes of connectivity resources that have become no checks. */
    private final Set<String> unsetAttributes = new HashSet<>();
    private final List<Tag> notifications = new ArrayList<>();

    Members(Cib cib, List<Resource> resources, Map<Origin, String> refused, LockDaemonClones lockDaemons,
            Notes notes) {
        this.lockDaemonsVanish = lockDaemons.canVanish(resources);
        this.refused = refused;
        this.notes = notes;
        this.operationDefaults = cib.defaults("op_defaults")
                .or(cib.properties().only("default-action-timeout", "timeout"));
        resources.stream().filter(resource -> resource.kind() == Kind.PRIMITIVE && !resource.agent().fences())
                .forEach(this::sort);
        for (Resource resource : resources) {
            List<Member> members = in(resource);
            if (!members.isEmpty()) {
                Options.read(resource, members.getFirst().notes);
            } else if (resource.kind() == Kind.BUNDLE) {
                leaveOut(resource, resource, Obstacles.of(resource).orElseThrow());
            } else if (resource.kind() != Kind.PRIMITIVE && resource.children().isEmpty()) {
                notes.ignored(resource.origin(), "it is empty");
                resource.element().reported();
            }
        }
    }

    private void sort(Resource primitive) {
        Optional<Tag> notification = Notification.of(primitive).filter(_ -> !refused.containsKey(primitive.origin()));
        Optional<String> unset = Check.attributeWithoutHosts(primitive);
        if (unset.isPresent()) {
            unsetAttributes.add(unset.get());
            primitive.lineage().forEach(one -> notes.ignored(one.origin(), primitive.id() + " names no hosts, so"
                    + " nothing moves when a node loses its network; write a <check>, and 'require' it"));
            primitive.element().reported();
        } else if (Check.isOne(primitive)) {
            Check.of(primitive).ifPresentOrElse(checks::add, () -> leaveOut(primitive, primitive,
                    "its hosts or its interface are no plain names; write a <check> for it"));
        } else if (notification.isPresent()) {
            Notes own = notes.about(primitive);
            primitive.lineage().forEach(one -> own.approximated(one.origin(), "a notification replaces it, and sends"
                    + " mail by sendmail; clustat and the web console replace its status page"));
            notifications.add(own.explain(notification.get()));
        } else if (refused.containsKey(primitive.origin())) {
            leaveOut(primitive, primitive, refused.get(primitive.origin()));
        } else {
            primitive.lineage().toList().reversed().stream().filter(one -> Obstacles.of(one).isPresent()).findFirst()
                    .ifPresentOrElse(cause -> leaveOut(primitive, cause, Obstacles.of(cause).orElseThrow()),
                            () -> addUnlessReplaced(primitive));
        }
    }

    private void addUnlessReplaced(Resource primitive) {
        if (!lockDaemonsVanish || !KernelLocks.isDaemon(primitive)) {
            add(primitive);
            return;
        }
        notes.approximated(primitive.origin(), KernelLocks.successor(primitive));
        primitive.element().reported();
        primitive.lineage().skip(1).filter(LockDaemonClones::hasOnlyDaemons).forEach(one -> {
            notes.ignored(one.origin(), "it has only lock daemons, which need no service");
            one.element().reported();
        });
    }

    private void add(Resource primitive) {
        Notes inside = notes.about(primitive);
        var member = new Member(all.size(), primitive, tags.name(primitive, inside),
                new Actions(primitive, operationDefaults, inside), notes.about(all.size()));
        member.replicated = primitive.enclosing(Kind.CLONE).filter(clone -> clone.isPromotable()
                || clone.settings().inherited().number("clone-max").orElse(2) != 1).isPresent();
        // The members of a group need those before them.
        primitive.enclosing(Kind.GROUP).filter(incomplete::contains).ifPresent(_ -> member.held = true);
        all.add(member);
        primitive.lineage().forEach(one -> within.computeIfAbsent(one, _ -> new ArrayList<>(1)).add(member));
    }

    private void leaveOut(Resource resource, Resource cause, String why) {
        notes.leftOut(cause.origin(), why);
        cause.element().reported();
        for (Resource one : resource.lineage().toList()) {
            if (incomplete.add(one) && !one.equals(cause)) {
                notes.leftOut(one.origin(), one.lineage().anyMatch(cause::equals) ? "it is part of " + cause.id()
                        : "its part " + cause.id() + " is left out");
            }
        }
    }

    /** In the order of the CIB. */
    List<Member> all() {
        return all;
    }

    /** The members that a resource consists of. */
    List<Member> in(Resource resource) {
        return within.getOrDefault(resource, List.of());
    }

    /** The members that begin a resource: the first, if the group's option of this name ties the others to it. */
    List<Member> heads(Resource resource, String option) {
        return isChain(resource, option) ? List.of(in(resource).getFirst()) : in(resource);
    }

    /** The members that end a resource; see {@link #heads}. */
    List<Member> tails(Resource resource, String option) {
        return isChain(resource, option) ? List.of(in(resource).getLast()) : in(resource);
    }

    private boolean isChain(Resource resource, String option) {
        return !in(resource).isEmpty() && in(resource).getFirst().resource.enclosing(Kind.GROUP)
                .filter(group -> group.settings().options().is(option, true)).isPresent();
    }

    /** Whether a resource, or a part of it, is left out. */
    boolean isIncomplete(Resource resource) {
        return incomplete.contains(resource);
    }

    /** Reports a constraint on a resource that has no members. */
    void dropConstraint(Origin constraint, boolean mandatory, Resource resource) {
        if (isIncomplete(resource)) {
            notes.dropped(constraint, mandatory, resource.id() + " is left out");
        } else if (LockDaemonClones.hasOnlyDaemons(resource)) {
            notes.ignored(constraint, "the lock daemons run on every node before any service");
        } else {
            notes.ignored(constraint, resource.id() + " is not a service that runs on a node");
        }
    }

    /** Whether nothing sets this node attribute any more. */
    boolean isUnset(String attribute) {
        return unsetAttributes.contains(attribute)
                && checks.stream().noneMatch(check -> check.attribute().equals(attribute));
    }

    List<Check> checks() {
        return checks;
    }

    List<Tag> notifications() {
        return notifications;
    }
}

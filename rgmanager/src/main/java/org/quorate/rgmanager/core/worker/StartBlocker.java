package org.quorate.rgmanager.core.worker;

import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.wording.Phrase;

/** The reason why a service's start waits, with the remedy. */
public final class StartBlocker {
    private final CoreContext context;
    private final ServiceName service;

    public StartBlocker(ServiceName service, CoreContext context) {
        this.service = service;
        this.context = context;
    }

    /** One line, for a start that waits here. */
    String why() {
        return obstacle().or(() -> context.parts().awaited(service)
                .map(part -> whyNot(part, true).orElse("another member still holds " + part)))
                .orElseGet(() -> "another member holds the lock of " + service + " and is operating on it");
    }

    /** What any member can see that keeps the service, or a part of it, from starting. */
    Optional<String> obstacle() {
        return found().map(Obstacle::why);
    }

    /** What keeps the service from starting, in words that follow "it waits for". */
    public Optional<String> awaited() {
        return found().map(one -> one.awaited() + one.why());
    }

    /** A sentence, and the words that name what is awaited if the sentence does not begin with that. */
    private record Obstacle(String awaited, String why) {
        static Obstacle ofFencing(String why) {
            return new Obstacle("a fencing: ", why);
        }

        static Obstacle ofPart(String why) {
            return new Obstacle("a resource: ", why);
        }
    }

    private Optional<Obstacle> found() {
        var record = context.record(service);
        if (context.presence(record.owner()) == Presence.VICTIM) {
            return Optional.of(Obstacle.ofFencing(new RefusalReasons(service, context).notFenced(record.owner())));
        }
        var reserved = reservedPart();
        if (reserved.isPresent()) {
            return reserved.map(Obstacle::ofPart);
        }
        if (record.is(STARTED)) {
            return context.parts().awaited(service).flatMap(part -> whyNot(part, true)).map(Obstacle::ofPart)
                    .or(() -> new SightingRules(context, service).againstGrowth()
                            .map(why -> new Obstacle("", "an administrator: " + why)));
        }
        return context.configuration().parts(service).stream().flatMap(part -> whyNot(part, false).stream()).findFirst()
                .map(Obstacle::ofPart).or(() -> whyNotFenced().map(Obstacle::ofFencing));
    }

    /** Whether that can last until somebody does something. */
    boolean lasts() {
        return context.members().anyVictim() || !context.quorate() || context.parts().awaited(service).isPresent()
                || reservedPart().isPresent();
    }

    private Optional<String> reservedPart() {
        return context.configuration().parts(service).stream().flatMap(part -> context.parts().reserver(part)
                .filter(node -> node != context.record(service).owner()).map(context::nameOf)
                .map(node -> part + " may still be in use on " + node + ", which is " + Phrase.HANDS_OFF.mark() + "; "
                        + Phrase.RESUME_NODE.mark(node)).stream()).findFirst();
    }

    /**
     * Who had a part by a configuration before this one and may still have it.
     *
     * @param held whether somebody has it for certain, so that who runs well may be the one
     */
    private Optional<String> whyNot(Part part, boolean held) {
        return context.formerUsers(part).stream().filter(other -> !other.equals(service))
                .filter(other -> !context.configuration().parts(other).contains(part))
                .filter(other -> held || mayKeep(other)).flatMap(other -> whyNot(part, other).stream()).findFirst();
    }

    /** Whether a service may go on with what it has no more by the configuration in use. */
    private boolean mayKeep(ServiceName other) {
        var record = context.record(other);
        return record.frozen() || record.is(FAILED) || !context.configuration().has(other)
                || context.presence(record.owner()) != Presence.ONLINE;
    }

    private Optional<String> whyNot(Part part, ServiceName other) {
        var record = context.record(other);
        int node = record.holder();
        if (node == 0) {
            return Optional.empty();
        }
        String has = part + " is still held by " + other + " on " + context.nameOf(node);
        return Optional.of(switch (context.presence(node)) {
            case VICTIM -> has + "; " + notFenced(List.of(node));
            case SILENT -> has + ", whose rgmanager has not joined; start it there";
            case ONLINE, GONE -> has + whatToDo(other);
        });
    }

    private String whatToDo(ServiceName other) {
        var record = context.record(other);
        if (record.frozen()) {
            return ", which is " + Phrase.FROZEN.mark() + "; " + Phrase.RESUME.mark(other);
        }
        if (record.is(FAILED)) {
            return ", which could not be stopped; " + Phrase.STOP.mark(other);
        }
        return " under an older cluster.conf; if this persists, run "
                + (context.configuration().has(other) ? Phrase.RESTART : Phrase.STOP).mark(other);
    }

    private Optional<String> whyNotFenced() {
        var victims = context.members().victims();
        return victims.isEmpty() ? Optional.empty() : Optional.of(notFenced(victims));
    }

    private String notFenced(List<Integer> victims) {
        String names = victims.stream().map(context::nameOf).collect(Collectors.joining(" and "));
        return names + " failed and may still run it; " + new RefusalReasons(service, context).fencingAdvice(victims);
    }
}

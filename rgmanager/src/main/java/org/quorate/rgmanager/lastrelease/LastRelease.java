package org.quorate.rgmanager.lastrelease;

import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.wire.Messages;

/** Translates the managers' messages for release 0.6.0, and back. */
public final class LastRelease {
    private static final int NUMBER = 6;
    /** Its value is the id of the round, and then each service on a line of its own. */
    private static final String QUESTION = "#ready-question";
    /** Its value is the id of the round. */
    private static final String ANSWER = "#ready-answer";

    private LastRelease() {}

    /** Whether a member of this epoch needs these forms. */
    public static boolean isIn(Epoch epoch) {
        return epoch.release() <= NUMBER;
    }

    /** Adds the forms under their own numbers. Of two forms of a record, the one that is added last is written. */
    public static Messages<GroupMessage> addTo(Messages<GroupMessage> messages) {
        return messages.with(2, GroupMessage.Write.class, new WriteLayout())
                .with(3, GroupMessage.Ask.class, new AskLayout())
                .with(4, GroupMessage.Reply.class, new MarkedLayout<>(GroupMessage.Reply.class))
                .with(8, GroupMessage.Decided.class, new MarkedLayout<>(GroupMessage.Decided.class));
    }

    /** The write of a node's attribute that stands for this message. */
    public static NodeAttribute attributeFor(int sender, GroupMessage.OfReadiness message) {
        return switch (message) {
            case GroupMessage.ReadinessAsked(var round, var services) -> NodeAttribute.of(sender, QUESTION, false,
                    Optional.of(services.stream().map(ServiceName::text)
                            .collect(Collectors.joining("\n", round + "\n", ""))));
            case GroupMessage.ReadinessAnswered(var round) ->
                    NodeAttribute.of(sender, ANSWER, false, Optional.of(round));
        };
    }

    /** The message for which a write stands, if it does. */
    public static Optional<GroupMessage.OfReadiness> messageIn(NodeAttribute write) {
        if (write.deleted()) {
            return Optional.empty();
        } else if (write.name().equals(QUESTION)) {
            var lines = write.value().lines().toList();
            return Optional.of(new GroupMessage.ReadinessAsked(lines.getFirst(),
                    lines.stream().skip(1).map(ServiceName::new).toList()));
        }
        return write.name().equals(ANSWER) ? Optional.of(new GroupMessage.ReadinessAnswered(write.value()))
                : Optional.empty();
    }
}

package org.quorate.rgmanager.core.order;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.state.CoreContext;

/**
 * The end of several managers by one message. Each knows from that point that the others end too, so nothing starts on
 * their nodes. Unlike a lock on starts, this leaves nothing to undo if the command is interrupted.
 */
public final class JointShutdown {
    private final CoreContext context;
    private final RequestRouter router;
    private final Answers answers;
    /** The requests that are not delivered yet, by client; empty without quorum. */
    private final SortedMap<Long, Request> requests = new TreeMap<>();

    /** A message is lost with its epoch; {@code sentIn} is 0 before the first attempt. */
    private record Request(List<Integer> nodes, long sentIn) {}

    public JointShutdown(CoreContext context, RequestRouter router, Answers answers) {
        this.context = context;
        this.router = router;
        this.answers = answers;
    }

    public void asked(long client, List<Integer> nodes) {
        requests.put(client, new Request(nodes, 0));
    }

    public void look() {
        for (long client : List.copyOf(requests.keySet())) {
            var request = requests.get(client);
            if (!context.quorate() || !context.members().takesPart() || context.ending()) {
                answer(client, router.notReady());
            } else if (context.agreed() && request.sentIn() != context.members().epoch()) {
                requests.put(client, new Request(request.nodes(), context.members().epoch()));
                context.tell(new GroupMessage.ShutDown(request.nodes()));
            }
        }
    }

    /** The group delivers the message. Returns whether this manager has to begin its end now. */
    public boolean heard(List<Integer> nodes) {
        List.copyOf(requests.keySet()).stream().filter(client -> requests.get(client).nodes().equals(nodes))
                .forEach(client -> answer(client, new RgReply.Ended(ServiceResult.SUCCESS, 0, "")));
        nodes.stream().filter(context::isOnline).forEach(context.members()::exits);
        context.changes().touchAll();
        return nodes.contains(context.self()) && !context.ending();
    }

    private void answer(long client, RgReply reply) {
        requests.remove(client);
        answers.give(client, reply);
    }
}

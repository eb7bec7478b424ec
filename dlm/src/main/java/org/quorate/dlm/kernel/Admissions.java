package org.quorate.dlm.kernel;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.protocol.cman.NodeId;

/** This node's part in admitting candidates: it tests their ports as a member, and the members' as a candidate. */
final class Admissions {
    private final ControllerContext context;
    private final PortTests ports;
    /** The results that this node has told about the present candidates of this epoch. */
    private final Map<Question, Boolean> told = new HashMap<>();

    private record Question(String lockspace, MountId candidate, NodeId peer) {}

    Admissions(ControllerContext context) {
        this.context = context;
        ports = new PortTests(context);
    }

    void install() {
        told.clear();
        ports.clear();
    }

    void tested(KernelEvent.PortTested test) {
        ports.tested(test);
    }

    /** Tests and tells what is due. Returns whether a candidate is left that concerns this node. */
    boolean advance(Collection<LocalLockspace> lockspaces) {
        boolean any = false;
        for (var local : lockspaces) {
            for (var candidate : local.agreement().candidates()) {
                any = true;
                if (candidate.equals(local.mount())) {
                    local.agreement().nodes().stream().filter(member -> !member.equals(context.self()))
                            .forEach(member -> answer(new Question(local.name(), candidate, member), lockspaces));
                } else if (local.hasRoomFor(candidate.node())) {
                    answer(new Question(local.name(), candidate, candidate.node()), lockspaces);
                }
            }
        }
        if (!any) {
            install();
        }
        return any;
    }

    /** A test would disturb a connection that the kernels already have. */
    private void answer(Question question, Collection<LocalLockspace> lockspaces) {
        var result = lockspaces.stream().anyMatch(local -> local.isSharedWith(question.peer())) ? Optional.of(true)
                : ports.isOpen(question.peer());
        result.filter(open -> !open.equals(told.put(question, open))).ifPresent(open -> context.say(
                new KernelMessage.Reaches(question.lockspace(), question.candidate(), question.peer(), open)));
    }
}

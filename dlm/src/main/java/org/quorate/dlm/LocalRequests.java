package org.quorate.dlm;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.api.dlm.DlmProtocol;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.core.state.UserClass;
import org.quorate.dlm.net.Credentials;
import org.quorate.dlm.net.FrameChannel;
import org.quorate.dlm.net.Reactor;
import org.quorate.wire.Cbor;
import org.quorate.wire.Frame;
import org.quorate.wire.Hello;
import org.quorate.wire.Refused;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections of this node's programs. Each is one client of the core. Used on the reactor's thread only. */
final class LocalRequests {
    private static final Logger LOG = LoggerFactory.getLogger(LocalRequests.class);

    /** Unread output at which a client is disconnected: over a million answers. */
    private static final int BACKLOG_MIB = 32;
    // Users other than root must not be able to exhaust dlmd's memory or descriptors: the node would be fenced.
    private static final int UNPRIVILEGED_BACKLOG_MIB = 1;
    private static final int UNPRIVILEGED_FRAME_BYTES = 4096;
    private static final int UNPRIVILEGED_CONNECTIONS = 128;

    private final Reactor reactor;
    private final Consumer<LockEvent> core;
    private final Map<Long, Program> programs = new HashMap<>();
    private final Set<Program> unprivileged = new HashSet<>();
    private long lastClient;

    LocalRequests(Reactor reactor, Consumer<LockEvent> core) {
        this.reactor = reactor;
        this.core = core;
    }

    FrameChannel newConnection(Hello self) {
        return new Program(self);
    }

    void answer(LockEffect.Answer answer) {
        var frame = DlmProtocol.LOCAL.replies().frame(Frame.Kind.REPLY, answer.request(), answer.reply());
        if (frame.payload().length > Frame.MAXIMUM_BYTES - Frame.HEADER_BYTES) {
            refuse(new LockEffect.Refuse(answer.client(), answer.request(),
                    new Refused("E2BIG", "too many locks to list in one answer", "use dlm_tool lockdump")));
        } else {
            deliver(answer.client(), frame);
        }
    }

    void refuse(LockEffect.Refuse refuse) {
        deliver(refuse.client(), new Frame(Frame.Kind.ERROR, 1, refuse.request(), Cbor.write(refuse.refused())));
    }

    void tell(LockEffect.Tell tell) {
        deliver(tell.client(), DlmProtocol.LOCAL.events().frame(Frame.Kind.EVENT, 0, tell.event()));
    }

    private void deliver(long client, Frame frame) {
        var program = programs.get(client);
        if (program == null) {
            return;
        }
        program.send(frame);
        int limitMib = program.caller.privileged() ? BACKLOG_MIB : UNPRIVILEGED_BACKLOG_MIB;
        if (program.backlogBytes() > limitMib << 20) {
            LOG.warn("disconnecting {}: it has not read {} MiB of answers", program.name, limitMib);
            program.close();
        }
    }

    void disconnectAll() {
        programs.values().forEach(Program::close);
    }

    private final class Program extends FrameChannel {
        private final long client = ++lastClient;
        private String name;
        private Credentials caller;

        Program(Hello self) {
            super(reactor, self);
        }

        @Override
        protected int admit() throws IOException {
            caller = credentials();
            if (caller.privileged()) {
                return super.admit();
            }
            if (unprivileged.size() >= UNPRIVILEGED_CONNECTIONS) {
                throw new IOException("too many connections of users other than root");
            }
            unprivileged.add(this);
            return UNPRIVILEGED_FRAME_BYTES;
        }

        @Override
        protected void opened(Hello other) {
            name = caller.privileged() ? other.program() : "process " + caller.pid();
            var user = caller.privileged() ? UserClass.OWNER : caller.rootGroup() ? UserClass.GROUP : UserClass.OTHER;
            programs.put(client, this);
            core.accept(new LockEvent.ClientConnected(client, caller.pid(), user));
        }

        @Override
        protected void received(Frame frame) throws IOException {
            long request = frame.kind() == Frame.Kind.REQUEST ? frame.id() : 0;
            core.accept(new LockEvent.Asked(client, request, DlmProtocol.LOCAL.requests().message(frame)));
        }

        @Override
        protected void ended() {
            unprivileged.remove(this);
            if (programs.remove(client) != null) {
                core.accept(new LockEvent.ClientGone(client));
            }
        }
    }
}

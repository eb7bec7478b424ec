package org.quorate.dlm;

import java.io.Closeable;
import java.time.Duration;
import org.quorate.api.cman.CmanClient;
import org.quorate.api.cman.CmanEvent;
import org.quorate.api.cman.CmanRequest;
import org.quorate.api.cman.NodeId;
import org.quorate.api.dlm.DlmEvent;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.daemon.CoreLoop;
import org.quorate.daemon.GroupClient;
import org.quorate.dlm.core.LockDaemon;
import org.quorate.dlm.core.Tuning;
import org.quorate.dlm.core.message.GroupMessage;
import org.quorate.dlm.core.state.EpochMembers;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.peer.Peers;
import org.quorate.time.Clock;
import org.quorate.wire.server.FrameServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns events into effects. Its thread owns the core; everybody else only drops events into the event queue. */
final class DlmdLoop implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DlmdLoop.class);

    private final CoreLoop<LockEvent, LockEffect> loop;
    private final LocalRequests programs;
    private GroupClient<GroupMessage> cman;
    private Peers peers;
    private volatile boolean holdsState;

    DlmdLoop(NodeId self, Duration token) {
        var core = new LockDaemon(self, Tuning.of(token));
        loop = new CoreLoop<>("dlm-" + self, (event, now) -> {
            if (event instanceof LockEvent.EpochInstalled(var epoch)) {
                // Before the core speaks in the new epoch.
                peers.enter(epoch);
            }
            return core.on(event, now);
        }, this::carryOut, Clock.MONOTONIC);
        programs = new LocalRequests(loop::tell);
    }

    /** Begins, with the links that effects go out by. */
    void start(CmanClient toCman, Peers toPeers) {
        cman = new GroupClient<>(toCman, EpochMembers.GROUP, GroupWire.ALL);
        peers = toPeers;
        loop.start();
    }

    FrameServer.Handler<DlmRequest, DlmReply, DlmEvent> programs() {
        return programs;
    }

    void heard(LockEvent.Heard heard) {
        loop.tell(heard);
    }

    void told(CmanEvent event) {
        switch (event) {
            case CmanEvent.EpochInstalled(var epoch) -> loop.tell(new LockEvent.EpochInstalled(epoch));
            case CmanEvent.NodeFenced fenced -> loop.tell(new LockEvent.NodeFenced(fenced.node(), fenced.through()));
            case CmanEvent.ShutdownAsked(var attempt, _) ->
                    cman.tell(new CmanRequest.AnswerShutdown(attempt, !holdsState));
            case CmanEvent.Delivered delivered -> cman.unpack(delivered).ifPresent(
                    message -> loop.tell(new LockEvent.Told(delivered.epoch(), delivered.from(), message)));
            case CmanEvent.ConfigurationActive _ -> { /* no concern of locks */ }
        }
    }

    /** Whether this node has what no other must be given. */
    boolean holdsState() {
        return holdsState;
    }

    private void carryOut(LockEffect effect) {
        switch (effect) {
            case LockEffect.SendTo(var to, var epoch, var message) -> peers.send(to, epoch, message);
            case LockEffect.Answer answer -> programs.answer(answer);
            case LockEffect.Refuse refuse -> programs.refuse(refuse);
            case LockEffect.Tell tell -> programs.tell(tell);
            case LockEffect.WakeAt(var when, var then) -> loop.wakeAt(when, then);
            case LockEffect.HoldState hold -> {
                LOG.debug("{}", hold.line());
                holdsState = hold.held();
                cman.client().ask(new CmanRequest.HoldState(cman.group(), hold.held()),
                        _ -> loop.tell(new LockEvent.StateHeld(hold.number())),
                        refused -> LOG.error("cmand did not record that locks are open: {}", refused.getMessage()));
            }
            case LockEffect.Say(var epoch, var message) -> cman.broadcast(epoch, message);
            case LockEffect.Kill kill -> {
                LOG.error("{}", kill.line());
                cman.client().ask(new CmanRequest.Kill(kill.node().name(), kill.why()), _ -> { },
                        refused -> LOG.error("cmand did not remove {}: {}", kill.node(), refused.getMessage()));
            }
            case LockEffect.HeldUp heldUp -> LOG.error("{}", heldUp.line());
            case LockEffect.Opened opened -> LOG.info("{}", opened.line());
            case LockEffect.Freed freed -> LOG.info("{}", freed.line());
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}

package org.quorate.rgmanager;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.quorate.daemon.GroupClient;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ManagerMembers;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The connection to cmand: epochs and the managers' messages. It lasts as long as this process. */
final class CmanLink implements Closeable {
    private final GroupClient<GroupMessage> cman;
    private final AtomicBoolean closing;
    /** The number of services that cmand was told last; -1 before the first. */
    private int reported = -1;

    /** What cmand tells that is not the core's business. */
    interface Others {
        /** Somebody wants this node to leave the cluster. */
        boolean mayLeave();

        /** Another version of cluster.conf is in force. */
        void configurationActive(int version);

        /** cmand wants a sign of life. */
        void pulseAsked(PulseQuestion question);
    }

    private CmanLink(CmanClient cman, AtomicBoolean closing) {
        this.cman = new GroupClient<>(cman, ManagerMembers.GROUP, GroupWire.ALL);
        this.closing = closing;
    }

    /**
     * Connects; nothing is told before {@link #subscribe}.
     *
     * @throws IOException when no cmand answers
     */
    static CmanLink open(Paths paths, Consumer<ServicesEvent> eventQueue, Others others) throws IOException {
        var closing = new AtomicBoolean();
        var link = new CmanLink[1];
        var cman = CmanClient.connect(paths, "rgmanager", event -> link[0].translate(event, eventQueue, others),
                why -> {
            if (!closing.get()) {
                eventQueue.accept(new ServicesEvent.ClusterLost("lost the connection to cmand (" + why + ")"));
            }
        });
        link[0] = new CmanLink(cman, closing);
        return link[0];
    }

    private void translate(CmanEvent event, Consumer<ServicesEvent> eventQueue, Others others) {
        switch (event) {
            case CmanEvent.EpochInstalled(var epoch) -> eventQueue.accept(new ServicesEvent.EpochInstalled(epoch));
            case CmanEvent.NodeFenced fenced ->
                    eventQueue.accept(ServicesEvent.NodeFenced.of(fenced));
            case CmanEvent.Delivered delivered -> {
                PulseQuestion.in(delivered).ifPresent(others::pulseAsked);
                ServicesEvent.KeepersRecorded.of(delivered).ifPresent(eventQueue);
                cman.unpackAll(delivered).forEach(message -> eventQueue.accept(
                        new ServicesEvent.Told(delivered.epoch(), delivered.from().number(), message)));
            }
            case CmanEvent.ShutdownAsked(long attempt, _) ->
                    cman.ask(new CmanRequest.AnswerShutdown(attempt, others.mayLeave()));
            case CmanEvent.ConfigurationActive(int version) -> others.configurationActive(version);
        }
    }

    /** Which node this is, and of which cluster. */
    CmanReply.Status status() throws IOException, RefusedException {
        return cman.client().status();
    }

    /** Tells cmand how many services run here, if that has changed. */
    void running(int services) {
        if (services != reported) {
            reported = services;
            cman.tell(new CmanRequest.ReportServices(services));
        }
    }

    /** Asks for all events; this node does not leave the cluster without our yes. */
    void subscribe() throws IOException, RefusedException {
        cman.client().subscribe(true);
    }

    /** The link to the other managers. */
    GroupClient<GroupMessage> group() {
        return cman;
    }

    @Override
    public void close() throws IOException {
        closing.set(true);
        cman.close();
    }
}

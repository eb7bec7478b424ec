package org.quorate.tools.cman;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanProtocol;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Exclusion;
import org.quorate.protocol.cman.NodeId;
import org.quorate.system.Paths;
import org.quorate.tools.cli.Deadline;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.cli.WaitReporter;
import org.quorate.wire.FrameClient.Listener;
import org.quorate.wire.RefusedException;
import org.quorate.wire.server.StatusSocket;

/** The cmand of this node, as {@code cman_tool} finds it, waits for it, and waits for it to go. */
public final class CmanDaemon {
    private static final String PROGRAM = "cman_tool";
    private static final Duration RETRY = Duration.ofMillis(100);

    private final Paths paths;
    private final PrintStream err;

    /** The daemon under these paths; the reasons for long waits go to {@code err}. */
    public CmanDaemon(Paths paths, PrintStream err) {
        this.paths = paths;
        this.err = err;
    }

    /** What a waiting command is told: an epoch, or that the connection is over. */
    private record Told(Optional<Epoch> epoch) {}

    /** Whether one answers. */
    public boolean answers() {
        try (var client = CmanClient.connect(paths, PROGRAM)) {
            return client.isOpen();
        } catch (IOException notThere) {
            return false;
        }
    }

    /**
     * Connects.
     *
     * @throws Failure when none answers, or it does not let us in
     */
    public CmanClient connect() throws Failure {
        return connect(Listener.none());
    }

    private CmanClient connect(Listener<CmanEvent> listener) throws Failure {
        try {
            return CmanClient.connect(paths, PROGRAM, listener);
        } catch (IOException failed) {
            throw unreachable(failed);
        }
    }

    /** What an override risks at this stage; empty if nothing. */
    public Optional<Exclusion> exclusion(Exclusion.Stage stage) throws IOException, RefusedException {
        return new LocalDaemon<>(StatusSocket.of(paths, "cmand"), CmanProtocol.LOCAL, PROGRAM)
                .ask(new CmanRequest.ExclusionsQuery()).flatMap(all -> all.of(stage));
    }

    /** Why it cannot be spoken to. */
    public static Failure unreachable(IOException failed) {
        return Failure.of(Errno.isDenied(failed) ? "Cannot open connection to cman, permission denied."
                : "Cannot open connection to cman, is it running ?");
    }

    /**
     * Waits until this node is a member, or until it is quorate; see {@link TakeoverWait#skipsQuorum}.
     *
     * @throws Failure when the time is up, or the daemon ends meanwhile
     */
    public void awaitMembership(boolean quorate, Deadline deadline) throws Failure {
        BlockingQueue<Told> told = new LinkedBlockingQueue<>();
        var listener = new Listener<CmanEvent>() {
            @Override
            public void told(CmanEvent event) {
                if (event instanceof CmanEvent.EpochInstalled(var epoch)) {
                    told.add(new Told(Optional.of(epoch)));
                }
            }

            @Override
            public void ended(String why) {
                told.add(new Told(Optional.empty()));
            }
        };
        try (var client = connect(listener); var _ = WaitReporter.start(PROGRAM, err, this::waitsFor)) {
            var status = client.status();
            var self = new NodeId(status.nodeId());
            var epoch = status.present();
            client.subscribe(false);
            while (!epoch.has(self) || quorate && !epoch.quorate()) {
                var note = TakeoverWait.skipsQuorum(epoch, self);
                if (note.isPresent()) {
                    err.println(PROGRAM + ": " + note.get());
                    return;
                }
                var next = told.poll(deadline.remaining().toMillis(), TimeUnit.MILLISECONDS);
                if (next == null) {
                    throw Failure.timedOut();
                }
                epoch = next.epoch().orElseThrow(() -> Failure.of("cmand exited during the wait; see "
                        + paths.logFile("cmand")));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw Failure.timedOut();
        } catch (IOException gone) {
            throw unreachable(gone);
        } catch (RefusedException refused) {
            throw Failure.refused("can't wait", refused);
        }
    }

    private String waitsFor() {
        try (var client = CmanClient.connect(paths, PROGRAM)) {
            return String.join("; ", ClusterWaits.of(client.status(), false));
        } catch (IOException | RefusedException silent) {
            return "cmand does not answer";
        }
    }

    /**
     * Waits until no daemon answers any more.
     *
     * @throws Failure when the time is up
     */
    public void awaitEnd(Deadline deadline) throws Failure {
        while (answers()) {
            pause(deadline, RETRY);
        }
    }

    /**
     * Lets a while pass.
     *
     * @throws Failure when the time is up
     */
    static void pause(Deadline deadline, Duration time) throws Failure {
        try {
            if (!deadline.pause(time)) {
                throw Failure.timedOut();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw Failure.timedOut();
        }
    }
}

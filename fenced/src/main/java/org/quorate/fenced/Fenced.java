package org.quorate.fenced;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.quorate.config.ClusterConfig;
import org.quorate.config.validation.UnusedSettings;
import org.quorate.daemon.ConfigInForce;
import org.quorate.daemon.Context;
import org.quorate.daemon.Daemon;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.Logs;
import org.quorate.daemon.StartFailure;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.fence.FenceProtocol;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;
import org.quorate.wire.server.ReadOnlyServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The fencing daemon, fenced(8). */
public final class Fenced {
    private static final Logger LOG = LoggerFactory.getLogger(Fenced.class);

    private Fenced() {}

    /** Runs it. */
    public static void main(String[] args) {
        Daemon.main("fenced", args, FencedOptions.HELP, Daemon.lockedInMemory(Fenced::start));
    }

    static Closeable start(Context context) throws StartFailure {
        var options = FencedOptions.of(context.arguments());
        ConfigurationSource source = new ConfigInForce(context.paths(), "fenced", LOG::info)::read;
        var config = read(source);
        Logs.use(config.logging().of("fenced"));
        UnusedSettings.line(config.root(), "fenced").ifPresent(LOG::info);
        // cmand speaks only after we subscribe, and by then the loop is there.
        var loop = new AtomicReference<FencedLoop>();
        var ending = new AtomicBoolean();
        var cman = connect(context, loop, ending);
        try {
            loop.set(new FencedLoop(new NodeId(cman.status().nodeId()), options, source, config, context.paths())
                    .start(cman));
            cman.subscribe(true);
            // What came into force after the first reading and before we listened was told to nobody here.
            loop.get().readConfiguration();
            loop.get().rejoin();
            var self = new Hello(Hello.PROTOCOL, config.name(), "", "fenced");
            var server = ReadOnlyServer.openBoth(context.paths(), FenceProtocol.LOCAL, self,
                    loop.get().localRequests(), new StatusAccess());
            var silences = SilenceLink.open(context.paths(), loop.get()::fellSilent);
            var pipe = OverridePipe.open(context.paths(), options.overridePath().orElse(config.fence().overridePath()));
            return () -> {
                ending.set(true);
                pipe.close();
                server.close();
                silences.close();
                loop.get().close();
                cman.close();
            };
        } catch (IOException | RefusedException failed) {
            ending.set(true);
            throw new StartFailure(ExitStatus.FAILED, failed.getMessage());
        }
    }

    private static ClusterConfig read(ConfigurationSource source) throws StartFailure {
        try {
            return source.read();
        } catch (IOException useless) {
            throw new StartFailure(ExitStatus.BAD_CONFIGURATION, useless.getMessage());
        }
    }

    private static CmanClient connect(Context context, AtomicReference<FencedLoop> loop, AtomicBoolean ending)
            throws StartFailure {
        try {
            return CmanClient.connect(context.paths(), "fenced", event -> loop.get().told(event), why -> {
                if (!ending.get()) {
                    context.stop(ExitStatus.DAEMON_MISSING, "lost the connection to cmand: " + why);
                }
            });
        } catch (IOException missing) {
            throw new StartFailure(ExitStatus.DAEMON_MISSING,
                    "cmand does not answer (" + missing.getMessage() + "); start it first: cman_tool join");
        }
    }
}

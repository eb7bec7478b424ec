package org.quorate.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.quorate.api.dlm.DlmClient;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.fence.FenceClient;
import org.quorate.protocol.rgmanager.RgEvent;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.system.Paths;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;

/**
 * The requests of many commands to this node's daemons. Each has its own connection, as a command has, but they share
 * one JVM.
 *
 * <p>{@code EverydayWork BATCHES UNUSED-INIT-SCRIPT}
 */
final class EverydayWork {
    private static final String PROGRAM = "benchmark";
    private static final int UPDATES_IN_A_BATCH = 100;
    private static final int QUERIES_PER_UPDATE = 10;
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Paths PATHS = Paths.ofSystem();

    private EverydayWork() {}

    /** Runs the batches, and fails at the first request that does. */
    public static void main(String[] words) throws Exception {
        for (int round = 0; round < Integer.parseInt(words[0]) * UPDATES_IN_A_BATCH; round++) {
            replaceService(words[1]);
            relocate(ServiceName.parse("s1"));
            for (int query = 0; query < QUERIES_PER_UPDATE; query++) {
                askEveryDaemon();
            }
        }
    }

    /** Each update brings a new name, so that whatever is remembered about removed services adds up. */
    private static void replaceService(String script) throws Exception {
        try (var ccsd = CcsClient.connect(PATHS, PROGRAM)) {
            var current = ccsd.document();
            int version = current.version() + 1;
            String name = "extra" + version;
            String next = new String(current.document(), StandardCharsets.UTF_8)
                    .replaceFirst("config_version=\"\\d+\"", "config_version=\"" + version + "\"")
                    .replaceFirst("(<service name=\"extra.*</service>)?</rm>", "<service name=\"" + name
                            + "\"><script name=\"" + name + "\" file=\"" + script + "\"/></service></rm>");
            var service = ServiceName.parse(name);
            var started = new CompletableFuture<Void>();
            try (var rgmanager = rgmanager(event -> {
                if (event instanceof RgEvent.ServiceChanged(var record) && record.name().equals(service)
                        && record.is(ServiceState.STARTED)) {
                    started.complete(null);
                }
            })) {
                rgmanager.call(new RgRequest.Subscribe(), LIMIT);
                ccsd.update(next.getBytes(StandardCharsets.UTF_8));
                started.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            }
        }
    }

    private static void relocate(ServiceName service) throws IOException, RefusedException {
        try (var rgmanager = rgmanager(_ -> { })) {
            var reply = rgmanager.call(new RgRequest.Act(ServiceRequest.RELOCATE, service, 0, false), LIMIT);
            if (!(reply instanceof RgReply.Ended ended && ended.result() == ServiceResult.SUCCESS)) {
                throw new IOException("cannot relocate " + service + ": " + reply);
            }
        }
    }

    /** The queries of clustat, fence_tool ls, dlm_tool ls and ccs_tool status. */
    private static void askEveryDaemon() throws IOException, RefusedException {
        try (var cman = CmanClient.connect(PATHS, PROGRAM);
                var rgmanager = rgmanager(_ -> { });
                var fenced = FenceClient.at(PATHS.socket("fenced"), PROGRAM);
                var dlmd = DlmClient.connect(PATHS.socket("dlmd"), PROGRAM, _ -> { });
                var ccsd = CcsClient.connect(PATHS, PROGRAM)) {
            cman.status();
            cman.nodes();
            rgmanager.call(new RgRequest.ServicesQuery(), LIMIT);
            rgmanager.call(new RgRequest.ManagersQuery(), LIMIT);
            fenced.domain();
            dlmd.lockspaces();
            ccsd.status();
        }
    }

    private static FrameClient<RgRequest, RgReply, RgEvent> rgmanager(Consumer<RgEvent> events) throws IOException {
        return FrameClient.local(PATHS.socket("rgmanager"), RgProtocol.LOCAL, Hello.of(PROGRAM), events::accept);
    }
}

package org.quorate.rgmanager.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.quorate.config.xml.Element;
import org.quorate.essential.Claim;
import org.quorate.essential.Essential;
import org.quorate.essential.Essentials;
import org.quorate.essential.EssentialsLookup;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers in place of the agent of a resource that names what a node lives on, so that it is left alone. The rest of
 * its service runs without it, unless it is a file system that is not there: the application would miss its data.
 */
public final class EssentialsGuard implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EssentialsGuard.class);
    /** Names and mounts can change without an update. */
    private static final Duration AGAIN = Duration.ofMinutes(1);

    private final String node;
    private final EssentialsLookup survey;
    /** Where the agents keep their records. */
    private final Path records;
    private volatile Essentials essentials = Essentials.BY_NAME;
    /** What was left alone, by resource, until its stop. That may come after an update has removed the reason. */
    private final Map<String, Essential> spared = new ConcurrentHashMap<>();
    private final Thread renewal = Thread.ofPlatform().daemon().name("essentials").unstarted(this::renew);
    /** The latest cluster.conf. Guarded by this, as is the next field. */
    private Element cluster;
    /** Its claims, and the earlier ones that were essential, since their resources may have yet to be stopped. */
    private final Set<Claim> claims = new HashSet<>();

    /** Surveys a cluster.conf, which takes a limited time, and goes on doing so until it is closed. */
    public EssentialsGuard(String node, EssentialsLookup survey, Path runFolder, Element cluster) {
        this.node = node;
        this.survey = survey;
        this.cluster = cluster;
        records = runFolder.resolve("agents");
        use(cluster);
        renewal.start();
    }

    /** Surveys another cluster.conf. Call it before any of its agents, and never on the core's thread. */
    public synchronized void use(Element next) {
        cluster = next;
        claims.retainAll(essentials.found().keySet());
        EssentialsLookup.definitions(next).forEach(resource -> claims.addAll(EssentialsLookup.claims(resource)));
        refresh();
    }

    private synchronized void refresh() {
        var before = essentials;
        essentials = survey.of(cluster, claims);
        if (before.node().isEmpty() || !before.equals(essentials)) {
            tellAgents();
        }
    }

    private void renew() {
        try {
            while (true) {
                Thread.sleep(AGAIN);
                refresh();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** ip.sh may be run without rgmanager, and has no time to resolve names. It looks for a file for its address. */
    private void tellAgents() {
        var folder = records.resolve("essential");
        try {
            var stale = new ArrayList<Path>();
            try (var files = Files.list(Files.createDirectories(folder))) {
                files.forEach(stale::add);
            }
            for (var one : essentials.found().values()) {
                if (one.claim().kind() == Claim.Kind.ADDRESS) {
                    stale.remove(Files.writeString(folder.resolve(fileName(one.claim())),
                            (isOwn(one) ? "own " : "other ") + one.whose() + "\n"));
                }
            }
            for (var file : stale) {
                Files.delete(file);
            }
        } catch (IOException unwritable) {
            LOG.warn("cannot write the addresses of the cluster to {}: {}", folder, unwritable.getMessage());
        }
    }

    /** As address-shellfuncs has an address: its words of 16 bits in decimal, with blanks between them. */
    private static String fileName(Claim address) {
        var words = new ArrayList<String>();
        for (int digit = 0; digit < address.value().length(); digit += 4) {
            words.add(Integer.toString(Integer.parseInt(address.value(), digit, digit + 4, 16)));
        }
        return String.join(" ", words);
    }

    private boolean isOwn(Essential essential) {
        return essential.claim().kind() != Claim.Kind.ADDRESS || essential.node().equals(node);
    }

    /**
     * The exit code for a call that must not be run. For any other call it does no I/O.
     *
     * @param output gets what the agent would have said
     */
    OptionalInt answer(RunAgent call, Consumer<String> output) {
        var claimed = Claim.of(call.type(), name -> parameter(call, name));
        String key = call.node() + (claimed.isEmpty() ? "" : " " + claimed.getFirst().value());
        var found = essentials.among(claimed);
        boolean stop = call.operation().equals("stop");
        var earlier = stop || (call.operation().equals("start") && found.isEmpty()) ? spared.remove(key) : null;
        var essential = found.orElse(stop ? earlier : null);
        // Only the cluster can have put the address of another machine on this one, and it must come off again.
        if (essential == null || (stop && !isOwn(essential))) {
            return OptionalInt.empty();
        }
        var mount = survey.mountState(claimed);
        // What an earlier release may have mounted must be unmounted before another node gets it.
        if (mount.filter(state -> state.afterBoot() && mayHaveMounted(call, state)).isPresent()) {
            return OptionalInt.empty();
        }
        if (call.isProbe() || call.operation().equals(RunAgent.PROBE)) {
            // Other nodes may reach this node's system disk, and must learn that it is in use.
            return essential.claim().kind() == Claim.Kind.DEVICE ? OptionalInt.empty()
                    : OptionalInt.of(AgentExit.NOT_RUNNING);
        }
        String why = call.type() + ":" + call.name() + " " + essential.predicate();
        if (call.operation().equals("start") && mount.filter(state -> !state.asClaimed()).isPresent()) {
            output.accept(why + "; " + essential.remedy());
            return OptionalInt.of(ResourceAgentProcess.FAILED);
        }
        if (stop || spared.put(key, essential) == null) {
            LOG.warn("{}, so it is left alone; {}", why, essential.remedy());
        }
        return OptionalInt.of(0);
    }

    private static String parameter(RunAgent call, String name) {
        return call.environment().getOrDefault(name.equals("type") ? "OCF_RESOURCE_TYPE" : "OCF_RESKEY_" + name, "");
    }

    /** Our agents record their mounts, and OCF's does not. */
    private boolean mayHaveMounted(RunAgent call, EssentialsLookup.MountState state) {
        return call.type().equals("ocf") ? state.asClaimed() : Files.exists(records.resolve(
                call.type() + ".sh:" + call.name().replace("/", "%2F") + ".started"));
    }

    /** The exit code of an agent that has itself found its resource to be essential, and has left it alone. */
    static int translated(RunAgent call, int exitCode) {
        boolean ours = List.of("ip", "fs", "clusterfs", "netfs", "lvm", "script", "systemd").contains(call.type());
        if (!ours || exitCode != AgentExit.ESSENTIAL) {
            return exitCode;
        }
        return call.isProbe() ? AgentExit.NOT_RUNNING : 0;
    }

    @Override
    public void close() {
        renewal.interrupt();
    }
}

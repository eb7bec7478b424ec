package org.quorate.rgmanager.watch;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.proof.ProofFiles;
import org.quorate.proof.Provable;
import org.quorate.protocol.ccs.Proof;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.system.WriteQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notes on the disk when each service has last passed a check on this node. Any thread may call it. */
public final class ServiceProofs implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceProofs.class);
    /** After a power cut, the time of a service that ran is at most this much too early. */
    private static final Duration REFRESH = Duration.ofHours(1);
    /** A service that fails this soon after its start has not shown that it can run here. */
    private static final Duration EARLY = Duration.ofMinutes(1);
    /** After such a failure, the check that follows a start proves nothing. */
    private static final Duration PROBATION = Duration.ofSeconds(10);

    private final ProofFiles files;
    private final String node;
    private final IntFunction<byte[]> documents;
    /** Not that of rgmanager's other files, for which a promotion may wait. */
    private final WriteQueue queue = WriteQueue.open("rgmanager-proofs", WriteQueue.LIMIT, LOG::warn);
    /** The edition of cluster.conf that each started unit runs by. */
    private Map<ServiceName, Integer> started = Map.of();
    /** The time of the last pass since the last write, or 0 to end a proof. */
    private final Map<Check, Long> passed = new HashMap<>();
    /** The checks of started units whose first result has been written. */
    private final Set<Check> known = new HashSet<>();
    /** The resources that have had no check since their start, by path. */
    private final Set<String> unchecked = new HashSet<>();
    /** The units of which such a resource has failed, until their next start. */
    private final Set<ServiceName> failedAtOnce = new HashSet<>();
    /** The time of each unit's last start of a resource. */
    private final Map<ServiceName, Long> startedMs = new HashMap<>();
    /** The units that have failed early, until they have outlived their probation. */
    private final Set<ServiceName> failedEarly = new HashSet<>();
    private long writtenMs;
    /** The last edition that the queue's thread has parsed. */
    private Map<Integer, Optional<Provable>> parsed = Map.of();

    private record Check(ServiceName unit, int edition, boolean promoted) {}

    /** {@code documents} gives the bytes of an edition. */
    public ServiceProofs(ProofFiles files, String node, IntFunction<byte[]> documents) {
        this.files = files;
        this.node = node;
        this.documents = documents;
    }

    /** These units are held here now, by this edition of cluster.conf unless they have an older one. */
    public synchronized void running(List<VersionedRecord> held, int edition, Map<ServiceName, Integer> older) {
        started = held.stream().map(VersionedRecord::record).filter(one -> one.is(ServiceState.STARTED))
                .collect(Collectors.toMap(ServiceRecord::name,
                        one -> older.getOrDefault(one.name(), edition)));
        if (known.removeIf(check -> !Objects.equals(started.get(check.unit()), check.edition()))) {
            queue.write(this, this::write);
        }
    }

    /** A call of an agent has ended. */
    public synchronized void ended(ServiceName unit, RunAgent call, int exitCode) {
        if (call.operation().equals("start")) {
            unchecked.add(call.node());
            failedAtOnce.remove(unit);
            startedMs.put(unit, System.currentTimeMillis());
        } else if (ActionRule.hasDepths(call.operation()) && started.containsKey(unit)) {
            boolean passes = exitCode == 0 || exitCode == AgentExit.PROMOTED;
            var check = new Check(unit, started.get(unit), exitCode == AgentExit.PROMOTED);
            long now = System.currentTimeMillis();
            long ranMs = now - startedMs.getOrDefault(unit, 0L);
            boolean first = unchecked.remove(call.node());
            if (passes && ranMs >= PROBATION.toMillis()) {
                failedEarly.remove(unit);
            }
            if (!passes && (first || ranMs < EARLY.toMillis())) {
                (first ? failedAtOnce : failedEarly).add(unit);
                known.remove(check);
                passed.put(check, 0L);
                queue.write(this, this::write);
            } else if (passes && !failedAtOnce.contains(unit) && !failedEarly.contains(unit)) {
                passed.put(check, now);
                if (known.add(check) || Math.abs(now - writtenMs) > REFRESH.toMillis()) {
                    writtenMs = now;
                    queue.write(this, this::write);
                }
            }
        }
    }

    private synchronized List<Map.Entry<Check, Long>> takeResults() {
        var results = Map.copyOf(passed).entrySet().stream()
                .sorted(Comparator.comparing(result -> result.getKey().edition())).toList();
        passed.clear();
        return results;
    }

    private void write() throws IOException {
        var all = new TreeMap<String, ProofFiles.Entry>();
        var old = files.services();
        old.forEach(one -> all.put(one.proof().subject(), one));
        for (var result : takeResults()) {
            entry(result.getKey(), result.getValue()).ifPresent(one -> all.put(one.proof().subject(), one));
        }
        all.values().removeIf(one -> one.proof().atMs() == 0);
        if (!List.copyOf(all.values()).equals(old)) {
            files.writeServices(all.values());
        }
    }

    /** A replica proves nothing about the primary. */
    private Optional<ProofFiles.Entry> entry(Check check, long atMs) {
        if (!parsed.containsKey(check.edition())) {
            parsed = Map.of(check.edition(), ClusterFile.parse(documents.apply(check.edition())).root()
                    .map(ClusterConfig::despiteErrors).map(Provable::new));
        }
        String unit = check.unit().text();
        return parsed.get(check.edition()).flatMap(file -> file.service(unit)
                .or(() -> file.service(unit.replaceFirst("@\\d+$", "")).filter(one -> check.promoted()
                        || !one.hasPrimary()))
                .map(one -> new Proof(Proof.SERVICE, one.name(), node, atMs))
                .flatMap(proof -> file.fingerprint(proof).map(print -> new ProofFiles.Entry(proof, print))));
    }

    @Override
    public void close() {
        queue.close();
    }
}

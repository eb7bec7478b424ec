package org.quorate.fenced.agent;

import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeName;
import org.quorate.api.fence.FenceReply;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.config.xml.Problem;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEvent;
import org.quorate.fenced.core.state.FenceEvent.DevicesChecked;
import org.quorate.fenced.core.state.FenceEvent.MethodChecked;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.FenceFindings;
import org.quorate.fencing.ReservationKey;
import org.quorate.fencing.StatusCheck;
import org.quorate.fencing.StatusCheck.Answer;
import org.quorate.fencing.StatusCheck.State;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routine tests of whether this node could fence the others: when it enters the fence domain, after each change of
 * cluster.conf, when a node joins, and every hour; sooner after a failure. Devices are asked one after the other, as
 * many allow one login only.
 */
public final class DeviceChecks implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DeviceChecks.class);
    private static final Duration EVERY = Duration.ofHours(1);
    /** After a failure, so that a repair is seen soon. It doubles: devices lock accounts after many wrong logins. */
    private static final Duration FIRST_RETRY = Duration.ofMinutes(1);
    /** Nodes that start together ask one after the other. */
    private static final Duration APART = Duration.ofSeconds(2);
    /** A device that another node is logged in to is not broken. */
    private static final Duration ONCE_MORE_AFTER = Duration.ofSeconds(5);

    private final AgentCatalogue catalogue;
    private final Supplier<ClusterConfig> config;
    private final int self;
    private final Consumer<FenceEvent> then;
    private final Consumer<String> notes;
    private final AtomicReference<Thread> running = new AtomicReference<>();
    /** The last line about each subject, so that it is logged once. */
    private final Map<String, String> said = new ConcurrentHashMap<>();
    /** How long fencing each node would take, for those whose first method answered at its last check. */
    private final Map<NodeName, Duration> cutsWithin = new ConcurrentHashMap<>();
    /** For each node, the devices that failed its latest check. */
    private final Map<String, List<FenceReply.FailedCheck>> failed = new ConcurrentSkipListMap<>();
    /** The nodes that the next round checks; each stays until its check is complete. */
    private final Set<String> owed = ConcurrentHashMap.newKeySet();
    /** What the latest round found wrong in cluster.conf. */
    private volatile List<String> faults = List.of();
    /** The members of the current epoch that their devices should call "on". */
    private volatile List<NodeName> members = List.of();
    /** Whether a round had to give way, and waits for an epoch without victims. */
    private volatile boolean postponed;

    /**
     * Checks nothing yet.
     *
     * @param self  this node's number; it does not cut off itself
     * @param then  is told the results by a thread of its own
     * @param notes gets a line for each device of each round
     */
    public DeviceChecks(AgentCatalogue catalogue, Supplier<ClusterConfig> config, int self,
            Consumer<FenceEvent> then, Consumer<String> notes) {
        this.catalogue = catalogue;
        this.config = config;
        this.self = self;
        this.then = then;
        this.notes = notes;
    }

    /** Begins a round over all nodes soon, and others after it. */
    public void begin() {
        oweAll();
        beginSoon();
    }

    private void oweAll() {
        config.get().nodes().stream().filter(node -> node.id() != self).map(NodeConfig::name).forEach(owed::add);
    }

    private void beginSoon() {
        postponed = false;
        begin(APART.multipliedBy(Math.min(self, 64)));
    }

    /** Ends a round at once, since a device is needed; the next one comes in its time. */
    public void giveWay() {
        if (running.get() != null) {
            postponed = true;
            begin(EVERY);
        }
    }

    /** Follows the members. A device can only be seen to say "on" of a member, so each node is checked as it joins. */
    public void install(Epoch epoch) {
        var unfenced = epoch.members().stream().filter(this::isUnfenced).toList();
        var joined = unfenced.stream()
                .filter(member -> member.id().number() != self && !members.contains(member.name())).toList();
        members = unfenced.stream().map(Member::name).toList();
        joined.forEach(member -> owed.add(member.name().name()));
        postponed |= !joined.isEmpty();
        if (postponed && !owed.isEmpty() && epoch.victims().isEmpty() && running.get() != null) {
            beginSoon();
        }
    }

    /** A node gets its storage back after it has joined the cluster, and before it joins the fence domain. */
    private boolean isUnfenced(Member member) {
        return member.isIn(DomainView.GROUP)
                || config.get().node(member.name().name()).filter(node -> !node.unfence().isEmpty()).isEmpty();
    }

    private void begin(Duration later) {
        var next = Thread.ofVirtual().name("check-fence-devices").unstarted(() -> rounds(later));
        var before = running.getAndSet(next);
        if (before != null) {
            before.interrupt();
        }
        next.start();
    }

    private void rounds(Duration later) {
        try {
            var pause = later;
            var retry = FIRST_RETRY;
            for (boolean all = later.equals(EVERY); true; all = true) {
                Thread.sleep(pause);
                if (all) {
                    oweAll();
                }
                round();
                boolean well = failed().isEmpty();
                pause = well || retry.compareTo(EVERY) > 0 ? EVERY : retry;
                retry = well ? FIRST_RETRY : pause.multipliedBy(2);
            }
        } catch (InterruptedException replaced) {
            Thread.currentThread().interrupt();
        }
    }

    private void round() throws InterruptedException {
        var cluster = config.get();
        var others = ReservationKey.complete(cluster).stream().filter(node -> node.id() != self).toList();
        var names = others.stream().map(NodeConfig::name).toList();
        owed.retainAll(names);
        failed.keySet().retainAll(names);
        cutsWithin.keySet().removeIf(node -> !names.contains(node.name()));
        for (var node : others) {
            if (owed.contains(node.name())) {
                check(node);
                owed.remove(node.name());
            }
        }
        then.accept(new DevicesChecked(new TreeMap<>(cutsWithin)));
        var findings = FenceFindings.faults(cluster, catalogue::metadataIfInstalled).stream().map(Problem::toString)
                .toList();
        faults = findings;
        if (isNews("cluster.conf", findings.toString())) {
            findings.forEach(this::error);
        }
    }

    private void check(NodeConfig node) throws InterruptedException {
        var name = new NodeName(node.name());
        boolean unfenced = node.methods().isEmpty() && WatchdogConfig.of(config.get()).isEmpty();
        if (isNews(node.name() + " methods", Boolean.toString(unfenced)) && unfenced) {
            LOG.warn("cluster.conf has no fence method for {}: if it fails, its services stay down until it rejoins"
                    + " or you run fence_ack_manual {}", name, name);
        }
        // A node that joins meanwhile may have been off when its device was asked. It gets another check.
        boolean memberBefore = members.contains(name);
        var all = new ArrayList<Answer>();
        for (int level = 1; level <= node.methods().size(); level++) {
            var method = node.methods().get(level - 1);
            var answers = ask(node, method);
            for (var answer : answers) {
                say(node, level, answer);
            }
            if (level == 1) {
                then.accept(new MethodChecked(name, method.fingerprint(), MethodRuns.powerOf(answers)));
                measure(name, answers);
            }
            all.addAll(answers);
        }
        boolean member = memberBefore && members.contains(name);
        if (member) {
            sayCalledOff(name, all);
        }
        keepFailures(node.name(), all, member && StatusCheck.deniesRunning(all));
    }

    private void keepFailures(String node, List<Answer> answers, boolean denied) {
        var before = failed.getOrDefault(node, List.of());
        long now = System.currentTimeMillis();
        failed.put(node, answers.stream()
                .filter(answer -> answer.state() == State.UNKNOWN || denied && answer.state() == State.OFF)
                .map(answer -> new FenceReply.FailedCheck(node, answer.device().name(), answer.isKnown(), answer.why(),
                        before.stream().filter(old -> old.device().equals(answer.device().name()))
                                .mapToLong(FenceReply.FailedCheck::sinceMillis).min().orElse(now)))
                .distinct().toList());
    }

    /** The devices that failed their latest check, by node. */
    public List<FenceReply.FailedCheck> failed() {
        return failed.values().stream().flatMap(List::stream).toList();
    }

    /** The mistakes in the fence settings, as of the latest round. */
    public List<String> faults() {
        return faults;
    }

    /** Asks again after a bad answer: the device may have been busy, or the member may have just lost its power. */
    private List<Answer> ask(NodeConfig node, FenceMethod method) throws InterruptedException {
        var answers = new StatusCheck(catalogue, node.name()).ask(method);
        boolean member = members.contains(new NodeName(node.name()));
        if (answers.stream().anyMatch(one -> one.state() == State.UNKNOWN || member && one.state() == State.OFF)) {
            Thread.sleep(ONCE_MORE_AFTER);
            return new StatusCheck(catalogue, node.name()).ask(method);
        }
        return answers;
    }

    private void measure(NodeName node, List<Answer> answers) {
        if (!answers.isEmpty() && answers.stream().allMatch(Answer::isKnown)) {
            cutsWithin.put(node, answers.stream().map(Answer::cutsWithin).reduce(Duration.ZERO, Duration::plus));
        } else {
            cutsWithin.remove(node);
        }
    }

    private void sayCalledOff(NodeName member, List<Answer> answers) {
        var off = answers.stream().filter(answer -> answer.state() == State.OFF).map(answer -> answer.device().name())
                .distinct().collect(Collectors.joining(", "));
        boolean denied = StatusCheck.deniesRunning(answers);
        if (!isNews(member + " off", off + denied) || off.isEmpty()) {
            return;
        }
        if (denied) {
            error(member + " is a running member, but no fence method says that it is on, and fence device " + off
                    + " says that it is off: fencing could report success and leave it running; correct the plug or"
                    + " machine name, and run fence_check");
        } else {
            LOG.warn("fence device {} says that {} is off, but it is a running member; unless the device is a"
                    + " hypervisor on which it does not run now, correct the plug or machine name", off, member);
        }
    }

    /** Once when it fails, once when it works again. */
    private void say(NodeConfig node, int level, Answer answer) {
        var device = answer.device().name();
        notes.accept("fence device " + device + " of " + node.name() + ": "
                + (answer.isKnown() ? answer.state() + ", can fence it within " + answer.cutsWithin().toMillis() + " ms"
                        : answer.why()));
        var before = said.put(node.name() + " " + level + " " + device, answer.why());
        if (answer.why().equals(before)) {
            return;
        }
        switch (answer.state()) {
            case ON, OFF -> {
                if (before != null) {
                    LOG.info("fence device {} of {} works again", device, node.name());
                }
            }
            case UNKNOWN -> LOG.error("fence device {} does not work from here and could not fence {}: {}; fix it and"
                    + " run fence_check", device, node.name(), answer.why());
            case UNASKED -> LOG.info("fence device {} of {} cannot be tested without fencing: {}",
                    device, node.name(), answer.why());
        }
    }

    private void error(String line) {
        notes.accept(line);
        LOG.error("{}", line);
    }

    private boolean isNews(String subject, String text) {
        return !text.equals(said.put(subject, text));
    }

    /** Ends all of it; {@link #begin} begins anew. */
    @Override
    public void close() {
        failed.clear();
        faults = List.of();
        var last = running.getAndSet(null);
        if (last != null) {
            last.interrupt();
        }
    }
}

package org.quorate.fenced.agent;

import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.config.xml.Problem;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEvent;
import org.quorate.fenced.core.state.FenceEvent.DevicesChecked;
import org.quorate.fenced.core.state.FenceEvent.MethodChecked;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.AgentMetadata;
import org.quorate.fencing.FenceFindings;
import org.quorate.fencing.OffVerdict;
import org.quorate.fencing.OffVerdict.Presence;
import org.quorate.fencing.ReservationKey;
import org.quorate.fencing.StatusCheck;
import org.quorate.fencing.StatusCheck.Answer;
import org.quorate.fencing.StatusCheck.State;
import org.quorate.fencing.TestReport;
import org.quorate.fencing.UndeclaredStorage;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.DeviceAnswer;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.HeadStart;
import org.quorate.protocol.fence.MethodTime;
import org.quorate.protocol.fence.MissingUnfence;
import org.quorate.protocol.fence.PassedTest;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routine tests of whether this node could fence the others: when it enters the fence domain, after a change of a
 * node's methods, when a node joins, and every hour; sooner after a failure, or on request. {@link TestPlan} says which
 * nodes. Devices are asked one after the other, as many allow one login only.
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
    /** Between two questions whether a member has been unfenced. Nobody tells the other nodes of that. */
    private static final Duration UNFENCING_POLL = Duration.ofSeconds(5);
    /** A device that is busy says so sooner than this. A second try of one that timed out only delays the report. */
    private static final Duration REFUSES_WITHIN = Duration.ofSeconds(30);

    private static final String GIVES_WAY = "the devices are needed to fence a node";
    private static final String NOT_IN_DOMAIN = "it is not in the fence domain";

    private final AgentCatalogue catalogue;
    private final Supplier<ClusterConfig> config;
    private final int self;
    private final Consumer<FenceEvent> then;
    private final Consumer<String> notes;
    private final AtomicReference<Thread> running = new AtomicReference<>();
    /** The last line about each subject, so that it is logged once. */
    private final Map<String, String> said = new ConcurrentHashMap<>();
    /** For each other node, how long each of its methods would take until the order, by its latest check. */
    private final Map<String, List<MethodTime>> orders = new ConcurrentSkipListMap<>();
    private final FailedChecks failed = new FailedChecks();
    /** For each other node, the answers of its latest check. */
    private final Map<String, List<Answer>> latest = new ConcurrentSkipListMap<>();
    /** The round that somebody waits for. It ends with the reason why it was not made, or with an empty text. */
    private final AtomicReference<CompletableFuture<String>> awaited =
            new AtomicReference<>(CompletableFuture.completedFuture(""));
    /** Whether the current epoch has victims, for whom the devices are needed. */
    private volatile boolean needed;
    private final TestPlan plan;
    /** When the next hourly round is due. Other rounds do not put it off. */
    private volatile Moment routine = Moment.START;
    /** A join or an update makes all members test. Their rounds may last until then; reset by a second try. */
    private volatile Moment othersTestUntil = Moment.START;
    /** What the latest round found wrong in cluster.conf. */
    private volatile List<String> faults = List.of();
    /** The current epoch. */
    private volatile Epoch epoch = Epoch.NONE;
    /** The members of {@link #epoch} that all their devices should call "on". */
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
        plan = new TestPlan(self);
        plan.use(config.get());
    }

    /** Begins a first round soon, and others after it. */
    public void begin() {
        plan.forget();
        routine = Clock.MONOTONIC.now().plus(EVERY).plus(APART.multipliedBy(plan.place()));
        beginSoon();
    }

    /** Follows an update of cluster.conf: the devices that it changes are tested soon, and those that have failed. */
    public void configured() {
        plan.use(config.get());
        if (running.get() != null) {
            demandFailed();
            beginSoon();
        }
    }

    /** Begins a round over all nodes at once. The result says why it was not made; it is empty if it was. */
    public CompletableFuture<String> testNow() {
        if (needed || running.get() == null) {
            return CompletableFuture.completedFuture(needed ? GIVES_WAY : NOT_IN_DOMAIN);
        }
        plan.demand(config.get().nodeNames());
        var round = awaited.updateAndGet(last -> last.isDone() ? new CompletableFuture<>() : last);
        begin(Duration.ZERO);
        return round;
    }

    /** Takes the answers of another program's test as its own, and tries a device that has failed again soon. */
    public void reported(List<DeviceAnswer> all) {
        if (running.get() == null) {
            return;
        }
        boolean wasWell = failed().isEmpty();
        for (var node : ReservationKey.complete(config.get())) {
            var answers = TestReport.about(node, all);
            boolean complete = answers.stream().map(Answer::device).toList().containsAll(TestReport.plugsOf(node));
            // "Off" is right for all hypervisors but one, so it can be judged only beside all other answers.
            failed.keep(node, answers.stream().filter(one -> complete || one.state() != State.OFF).toList(),
                    complete, presenceOf(node.name()));
        }
        if (wasWell && !failed().isEmpty() && plan.isEmpty() && !needed) {
            demandFailed();
            begin(FIRST_RETRY);
        }
    }

    /** When the devices were tested, which have passed, and which cannot be tested. */
    public FenceReply.FenceTests tests(List<HeadStart> headStarts) {
        var untestable = new TreeMap<String, String>();
        var passed = new ArrayList<PassedTest>();
        latest.forEach((node, answers) -> answers.forEach(answer -> {
            String device = answer.device().name();
            if (answer.state() == State.UNASKED) {
                untestable.put(device, answer.why());
            } else if (answer.state() == State.ON) {
                plan.testedMillis(node).ifPresent(atMs -> passed.add(new PassedTest(node, device, atMs)));
            }
        }));
        return new FenceReply.FenceTests(plan.testedMillis(), untestable, passed, failed.notUnfenced().stream()
                .map(one -> new MissingUnfence(one.check().node(), one.check().device())).distinct().toList(),
                headStarts);
    }

    /** The answers of a node's latest check; none if it has had none. */
    public List<Answer> latest(NodeName node) {
        return latest.getOrDefault(node.name(), List.of());
    }

    private void demandFailed() {
        plan.demand(failed().stream().map(FenceReply.FailedCheck::node).toList());
    }

    private void beginSoon() {
        postponed = false;
        othersTestUntil = Clock.MONOTONIC.now().plus(APART.multipliedBy(epoch.members().size())).plus(REFUSES_WITHIN);
        begin(APART.multipliedBy(plan.place()));
    }

    /** Ends a round at once, since a device is needed; the next one comes in its time. */
    public void giveWay() {
        awaited.get().complete(GIVES_WAY);
        if (running.get() != null) {
            postponed = true;
            begin(EVERY);
        }
    }

    /** Follows the members. A device can only be seen to say "on" of a member, so each node is checked as it joins. */
    public void install(Epoch installed) {
        epoch = installed;
        // A node that starts again unfences itself.
        failed.excuse(node -> presenceOf(node) != Presence.JOINED);
        var unfenced = epoch.members().stream().filter(this::isUnfenced).toList();
        var joined = unfenced.stream()
                .filter(member -> member.id().number() != self && !members.contains(member.name())).toList();
        members = unfenced.stream().map(Member::name).toList();
        needed = !epoch.victims().isEmpty();
        joined.forEach(member -> plan.joined(member.name().name()));
        postponed |= plan.follow(epoch.groupMembers(DomainView.GROUP));
        postponed |= !joined.isEmpty();
        if (postponed && !plan.isEmpty() && epoch.victims().isEmpty() && running.get() != null) {
            beginSoon();
        }
    }

    private Presence presenceOf(String node) {
        return Presence.of(epoch, node);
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
            boolean again = later.equals(EVERY);
            while (true) {
                rest(pause);
                if (again) {
                    demandFailed();
                }
                if (!Clock.MONOTONIC.now().isBefore(routine)) {
                    routine = Clock.MONOTONIC.now().plus(EVERY);
                    plan.routine();
                }
                round();
                boolean well = failed().isEmpty();
                var untilRoutine = Clock.MONOTONIC.now().until(routine);
                pause = well || retry.compareTo(untilRoutine) > 0 ? untilRoutine : retry;
                retry = well ? FIRST_RETRY : Collections.min(List.of(retry.multipliedBy(2), EVERY));
                again = true;
            }
        } catch (InterruptedException replaced) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the next round. That begins early when a device no longer says that a member is not unfenced. */
    private void rest(Duration pause) throws InterruptedException {
        var end = Clock.MONOTONIC.now().plus(pause);
        while (Clock.MONOTONIC.now().plus(UNFENCING_POLL).isBefore(end)) {
            Thread.sleep(UNFENCING_POLL);
            for (var failure : failed.notUnfenced()) {
                String node = failure.check().node();
                if (!needed && new StatusCheck(catalogue, node).ask(failure.plug()).state() != State.OFF) {
                    plan.demand(List.of(node));
                    return;
                }
            }
        }
        var now = Clock.MONOTONIC.now();
        Thread.sleep(now.isBefore(end) ? now.until(end) : Duration.ZERO);
    }

    private void round() throws InterruptedException {
        var cluster = config.get();
        var names = cluster.nodeNames();
        failed.retain(names);
        latest.keySet().retainAll(names);
        orders.keySet().retainAll(names);
        for (var next = plan.next(); next.isPresent(); next = plan.next()) {
            check(next.get());
            plan.done(next.get(), System.currentTimeMillis());
        }
        for (var node : ReservationKey.complete(cluster)) {
            if (node.id() == self && failed().stream().anyMatch(check -> check.node().equals(node.name()))) {
                checkOwn(node);
            }
        }
        then.accept(new DevicesChecked(orders.values().stream().flatMap(List::stream).toList()));
        var findings = FenceFindings.faults(cluster, catalogue::metadataIfInstalled).stream().map(Problem::toString)
                .toList();
        faults = findings;
        if (isNews("cluster.conf", findings.toString())) {
            findings.forEach(this::error);
        }
        if (plan.isEmpty()) {
            awaited.get().complete("");
        }
    }

    /** A node does not fence itself. It tests its own devices only to end a failure that a program has reported. */
    private void checkOwn(NodeConfig node) throws InterruptedException {
        var all = new ArrayList<Answer>();
        for (var method : node.methods()) {
            all.addAll(ask(node, method));
        }
        failed.keep(node, all, true, presenceOf(node.name()));
    }

    private void check(NodeConfig node) throws InterruptedException {
        var name = new NodeName(node.name());
        boolean unfenced = node.methods().isEmpty() && WatchdogConfig.of(config.get()).isEmpty();
        if (isNews(node.name() + " methods", Boolean.toString(unfenced)) && unfenced) {
            LOG.warn("cluster.conf has no fence method for {}: if it fails, its services stay down until it rejoins"
                    + " or you run fence_ack_manual {}", name, name);
        }
        // A node that joins meanwhile may have been off when its device was asked. It gets another check.
        var presenceBefore = presenceOf(node.name());
        var all = new ArrayList<Answer>();
        var times = new ArrayList<MethodTime>();
        for (int level = 1; level <= node.methods().size(); level++) {
            var method = node.methods().get(level - 1);
            var answers = ask(node, method);
            for (var answer : answers) {
                say(node, level, answer);
            }
            if (level == 1) {
                then.accept(new MethodChecked(name, method.fingerprint(), MethodRuns.powerOf(answers)));
            }
            times.add(new MethodTime(node.name(), method.fingerprint(),
                    answers.stream().mapToLong(answer -> answer.ordersWithin().toMillis()).sum()));
            all.addAll(answers);
        }
        var presence = Collections.min(List.of(presenceBefore, presenceOf(node.name())));
        if (presence != Presence.ABSENT) {
            sayCalledOff(node, all, presence);
        }
        failed.keep(node, all, true, presence);
        latest.put(node.name(), List.copyOf(all));
        orders.put(node.name(), List.copyOf(times));
    }

    /** The devices that failed their latest check, by node. */
    public List<FenceReply.FailedCheck> failed() {
        return failed.all();
    }

    /** The mistakes in the fence settings, as of the latest round. */
    public List<String> faults() {
        return faults;
    }

    /** Asks again after a bad answer: the device may have been busy, or the member may have just lost its power. */
    private List<Answer> ask(NodeConfig node, FenceMethod method) throws InterruptedException {
        var undeclared = UndeclaredStorage.in(method.devices(), node.unfence(),
                device -> catalogue.metadataIfInstalled(device.agent()).orElse(AgentMetadata.NONE));
        if (undeclared.isPresent()) {
            return method.devices().stream().map(FenceDevice::plug).distinct()
                    .map(plug -> new Answer(plug, State.UNKNOWN, StatusCheck.UNTIMED_ORDER, undeclared.get())).toList();
        }
        var began = Clock.MONOTONIC.now();
        var answers = new StatusCheck(catalogue, node.name()).ask(method);
        var presence = presenceOf(node.name());
        boolean suspect = answers.stream().map(one -> OffVerdict.of(one, answers, node, presence))
                .anyMatch(verdict -> verdict.isFault() || verdict == OffVerdict.OUTVOTED);
        // On request the members take turns, and somebody waits. Only a round of another member can be in the way then.
        boolean mayBeBusy = (awaited.get().isDone() || began.isBefore(othersTestUntil))
                && Clock.MONOTONIC.now().isBefore(began.plus(REFUSES_WITHIN));
        if (suspect || mayBeBusy && answers.stream().anyMatch(one -> one.state() == State.UNKNOWN)) {
            othersTestUntil = Moment.START;
            Thread.sleep(ONCE_MORE_AFTER);
            return new StatusCheck(catalogue, node.name()).ask(method);
        }
        return answers;
    }

    private void sayCalledOff(NodeConfig node, List<Answer> answers, Presence presence) {
        String member = node.name();
        var off = answers.stream().collect(Collectors.groupingBy(one -> OffVerdict.of(one, answers, node, presence),
                TreeMap::new, Collectors.mapping(one -> one.device().name(), Collectors.toCollection(TreeSet::new))));
        for (var verdict : OffVerdict.values()) {
            String devices = String.join(", ", off.getOrDefault(verdict, new TreeSet<>()));
            if (!isNews(member + " " + verdict, devices) || devices.isEmpty()) {
                continue;
            }
            switch (verdict) {
                case WRONG_PLUG -> error(member + " is a running member, but no fence method says that it is on, and"
                        + " fence device " + devices + " says that it is off: fencing could report success and leave"
                        + " it running; correct the plug or machine name, and run fence_check");
                case NOT_UNFENCED -> error("fence device " + devices + ": " + OffVerdict.notUnfenced(member));
                case OUTVOTED -> LOG.warn("fence device {} says that {} is off, but it is a running member; unless the"
                        + " device is a hypervisor on which it does not run now, correct the plug or machine name",
                        devices, member);
                case NONE, UNFENCING_DUE -> { }
            }
        }
    }

    /** Once when it fails, once when it works again. */
    private void say(NodeConfig node, int level, Answer answer) {
        var device = answer.device().name();
        notes.accept("fence device " + device + " of " + node.name() + ": "
                + (answer.isKnown() ? answer.state() + ", an order takes " + answer.ordersWithin().toMillis() + " ms"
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
            case UNKNOWN -> LOG.error("fence device {} does not work from here, so it would not fence {}: {}; fix it"
                    + " and run fence_check", device, node.name(), answer.why());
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
        awaited.get().complete(NOT_IN_DOMAIN);
        failed.retain(List.of());
        latest.clear();
        plan.forget();
        faults = List.of();
        var last = running.getAndSet(null);
        if (last != null) {
            last.interrupt();
        }
    }
}

package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.config.ClusterConfig;
import org.quorate.simulation.kernel.SimulatedKernel;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/** A machine with the suite installed: which daemons run, in which order they start, and which are started again. */
public final class SimulatedNode {
    /** The time in which a healthy disk stores rgmanager's attributes. */
    public static final Duration USUAL_WRITE = Duration.ofMillis(20);
    private static final Duration FENCED_RESTART = Duration.ofSeconds(1);
    private static final Duration RGMANAGER_RESTART = Duration.ofMillis(100);
    private static final Duration QUICKEST_START = Duration.ofMillis(50);
    private static final Duration SLOWEST_START = Duration.ofMillis(600);
    private static final Duration LONGEST_STOP = Duration.ofSeconds(20);
    private static final Duration UNMOUNT_LIMIT = Duration.ofSeconds(60);
    private static final Duration QUICKEST_BOOT = Duration.ofMillis(300);
    private static final Duration SLOWEST_BOOT = Duration.ofSeconds(6);

    private final Site site;
    private final Machine machine;
    private Optional<Cmand> cmand = Optional.empty();
    private Optional<Fenced> fenced = Optional.empty();
    private Optional<Dlmd> dlmd = Optional.empty();
    private Optional<Rgmanager> rgmanager = Optional.empty();
    /** The cluster.conf of this node's ccsd; empty in runs without ccsd, where the site's counts. */
    private Optional<ClusterConfig> distributed = Optional.empty();
    private Runnable configurationSearch = () -> { };
    private Optional<Qdiskd> qdiskd = Optional.empty();
    private final SortedSet<Integer> failingHeuristics = new TreeSet<>();
    private final Watchdog watchdog = new Watchdog(this);
    private double clockRate = 1;
    private int rules = NodeReport.RULES;
    private boolean stopping;
    private boolean usesLocks = true;
    /** Whether an administrator has stopped rgmanager alone in this boot. */
    private boolean managerStopped;
    private Duration attributeDelay = USUAL_WRITE;
    private Duration ahead = Duration.ZERO;

    SimulatedNode(Site site, Machine machine) {
        this.site = site;
        this.machine = machine;
    }

    /** The machine. */
    public Machine machine() {
        return machine;
    }

    /** Whether all its daemons run and none is stopped. */
    public boolean isComplete() {
        return machine.isOn() && running("cmand") && running("fenced") && running("dlmd") && running("rgmanager");
    }

    /** Whether cmand has failed, and the node is going to come back by itself. */
    public boolean isRejoining() {
        return machine.isOn() && !stopping && !running("cmand") && machine.runDirectory().containsKey(Rejoin.WANTED);
    }

    /**
     * Whether it stays out by design: cmand was stopped, refused or killed by command, or dlmd died before it had a
     * lockspace, which nothing restarts.
     */
    public boolean needsAdministrator() {
        return machine.isOn() && !stopping && (running("cmand") ? !running("dlmd") : !isRejoining());
    }

    /** Whether it is being shut down. */
    public boolean isStopping() {
        return stopping;
    }

    /** Whether its dlmd has a lockspace open. */
    public boolean holdsState() {
        return machine.runDirectory().containsKey(Cmand.STATE);
    }

    /** Only rgmanager takes locks here, so this node can rejoin without a reboot. */
    public void runsNoLockUser() {
        usesLocks = false;
    }

    /** From its next start on, cmand announces the rules of the last release, or those of this one. */
    public void installs(boolean lastRelease) {
        rules = lastRelease ? NodeReport.LAST_RELEASE : NodeReport.RULES;
    }

    /** Gives cmand the files that release 0.2.0 leaves behind: the number of its last epoch, and no voting record. */
    public void hasFilesWithoutRecords(long lastEpoch) {
        machine().disk().put(Cmand.EPOCH, lastEpoch);
        machine().disk().remove(Cmand.VOTES);
    }

    int rules() {
        return rules;
    }

    /** The cluster.conf from which its daemons take nodes, votes and fencing. */
    public ClusterConfig config() {
        return distributed.orElse(site.config());
    }

    /** The cluster.conf from which its resource manager takes the services. */
    ClusterConfig serviceConfig() {
        return distributed.orElse(site.present());
    }

    /** Its ccsd has brought a cluster.conf into force; each daemon reads it a little later. */
    public void configure(ClusterConfig next) {
        boolean known = next.version() == config().version();
        distributed = Optional.of(next);
        if (known) {
            return;
        }
        if (site.version(next.version()) == null) {
            site.record(next);
        }
        cmand().ifPresent(one -> one.reconfigure(site.chance().between(Duration.ZERO, SLOWEST_START)));
        fenced().ifPresent(one -> one.reconfigure(site.chance().between(Duration.ZERO, SLOWEST_START)));
        rgmanager().ifPresent(one -> one.reconfigure(site.chance().between(Duration.ZERO, SLOWEST_START)));
    }

    /** Sets how cmand has ccsd look for a newer cluster.conf. */
    public void searchesConfigurationBy(Runnable search) {
        configurationSearch = search;
    }

    void searchConfiguration() {
        configurationSearch.run();
    }

    private boolean running(String daemon) {
        return machine.process(daemon).isPresent();
    }

    /** The positions in cluster.conf of the heuristics that fail on this machine; a fault adds to them. */
    public SortedSet<Integer> failingHeuristics() {
        return failingHeuristics;
    }

    /** Its qdiskd sees at the next look whether any interface has a carrier. */
    public void hasCarrier(boolean any) {
        qdiskd.ifPresent(one -> one.carrierSeen(any));
    }

    /** The living resource manager. */
    public Optional<Rgmanager> rgmanager() {
        return rgmanager.filter(one -> one.process().isAlive());
    }

    /** From now on, its clock goes ahead of the others' by that, or behind them if that is negative. */
    public void clockIsAhead(Duration by) {
        ahead = by;
    }

    /** Sets the rate of the monotonic clock by which its next cmand measures. */
    public void clockRunsAt(double rate) {
        clockRate = rate;
    }

    double clockRate() {
        return clockRate;
    }

    public Watchdog watchdog() {
        return watchdog;
    }

    /** Wall-clock time of this node, ms since 1970. */
    long wallMillis() {
        return site.wallMillis() + ahead.toMillis();
    }

    Optional<Fenced> fenced() {
        return fenced.filter(one -> one.process().isAlive());
    }

    /** The living cmand. */
    public Optional<Cmand> cmand() {
        return cmand.filter(one -> one.process().isAlive());
    }

    Optional<Dlmd> dlmd() {
        return dlmd.filter(one -> one.process().isAlive());
    }

    /** Its kernel, if that has GFS2 and the machine is on. */
    public Optional<SimulatedKernel> kernel() {
        return site.kernels().flatMap(all -> all.of(machine.id()));
    }

    public Site site() {
        return site;
    }

    public void say(String daemon, String line) {
        site.world().trace().say(machine + " " + daemon, line);
    }

    public Moment now() {
        return site.world().time().now();
    }

    /** Starts cmand and the daemons that need it. */
    public void boot() {
        stopping = false;
        managerStopped = false;
        startDaemons(machine.start("init"), now().plus(site.chance().between(QUICKEST_BOOT, SLOWEST_BOOT)));
    }

    /**
     * Runs the init scripts again without a reboot. As on a real node, stopping cman has cancelled a rejoin, and
     * starting it does not: the start may be refused.
     */
    void startAgain() {
        if (stopping) {
            machine.runDirectory().remove(Rejoin.WANTED);
        }
        machine.process("init").ifPresent(SimulatedProcess::end);
        boot();
        if (isRejoining()) {
            new Rejoin(this, machine.process("init").orElseThrow()).begin();
        }
    }

    void startDaemons(SimulatedProcess init, Moment first) {
        var when = first;
        for (var step : new Runnable[] {this::startCmand, this::startFenced, this::startDlmd, this::startRgmanager,
                this::startLockUser}) {
            init.at(when, step);
            when = when.plus(site.chance().between(QUICKEST_START, SLOWEST_START));
        }
    }

    private void startCmand() {
        if (machine.runDirectory().containsKey(Cmand.STATE)) {
            say("cmand", "not started: an earlier cmand ended while this node held state; reboot it");
            return;
        }
        // A simulated machine keeps its id for life, whichever the file gives it.
        if (config().node(machine.name().name()).isEmpty()) {
            say("cmand", "not started: cluster.conf does not have this node");
            return;
        }
        site.reservations().register(machine.id());
        cmand = Optional.of(new Cmand(this, machine.start("cmand")));
        cmand.get().process().whenEnded(() ->
                machine.process("init").ifPresent(init -> new Rejoin(this, init).begin()));
        startQdiskd();
    }

    private void startQdiskd() {
        if (site.disk().isPresent() && !stopping && !running("qdiskd") && cmand().isPresent()) {
            qdiskd = Optional.of(new Qdiskd(this, begin("qdiskd", FENCED_RESTART, this::startQdiskd)));
        }
    }

    private void startFenced() {
        if (!stopping && !running("fenced") && cmand().isPresent()) {
            fenced = Optional.of(new Fenced(this, begin("fenced", FENCED_RESTART, this::startFenced)));
        }
    }

    private void startDlmd() {
        if (!running("dlmd") && cmand().isPresent() && kernel().filter(SimulatedKernel::refusesController).isEmpty()) {
            dlmd = Optional.of(new Dlmd(this, machine.start("dlmd")));
        }
    }

    private void startRgmanager() {
        if (!stopping && !managerStopped && !running("rgmanager") && cmand().isPresent() && dlmd().isPresent()) {
            var process = begin("rgmanager", RGMANAGER_RESTART, this::startRgmanager);
            rgmanager = Optional.of(new Rgmanager(this, process));
        }
    }

    private void startLockUser() {
        if (usesLocks && !stopping && !running(LockUser.PROGRAM) && cmand().isPresent() && dlmd().isPresent()) {
            new LockUser(this, begin(LockUser.PROGRAM, FENCED_RESTART, this::startLockUser)).begin();
        }
    }

    private SimulatedProcess begin(String daemon, Duration pause, Runnable again) {
        var process = machine.start(daemon);
        process.whenEnded(() -> machine.process("init").ifPresent(init -> init.at(now().plus(pause), again)));
        return process;
    }

    /** Ends rgmanager, in order or by killing it, and lets nothing restart it in this boot. */
    public void stopManager(boolean inOrder) {
        managerStopped = true;
        rgmanager().ifPresent(inOrder ? Rgmanager::endInOrder : manager -> manager.process().end());
    }

    /** Undoes {@link #stopManager}. */
    public void startManager() {
        if (managerStopped) {
            managerStopped = false;
            startRgmanager();
        }
    }

    /** From now on, rgmanager needs this long to store its attributes. */
    public void storesAttributesIn(Duration each) {
        attributeDelay = each;
    }

    Duration attributeDelay() {
        return attributeDelay;
    }

    /** Somebody says here that another node is off, unless fenced does not listen just now. */
    public void vouchForOff(SimulatedNode other) {
        fenced().filter(one -> !one.process().isPaused()).ifPresent(one -> one.acknowledge(other.machine().name()));
    }

    /** Somebody runs {@code fence_node} here, unless fenced does not listen just now. */
    public void fenceManually(SimulatedNode other) {
        fenced().filter(one -> !one.process().isPaused()).ifPresent(one -> one.fenceManually(other.machine()));
    }

    /** Cuts its power off and on again: the node does so itself, or somebody who stands beside it. */
    public void reboot() {
        machine.powerOff();
        site.world().time().after(site.chance().between(QUICKEST_BOOT, SLOWEST_BOOT), machine::powerOn);
    }

    /** Stops the daemons in order, as when the machine is shut down; it is switched off after that time. */
    public void shutDown(Duration offAfter) {
        stopDaemons();
        machine.process("init").ifPresent(init -> init.at(now().plus(offAfter), machine::powerOff));
    }

    /**
     * Stops the daemons in order, and starts them again on the running machine after a pause. If the stop is
     * refused, as fenced's is while it has a victim, the machine is rebooted.
     */
    public void restartDaemons(Duration pause) {
        if (stopping) {
            return;
        }
        stopDaemons();
        machine.process("init").ifPresent(init -> {
            waitFor(init, () -> !running("cmand"), () -> init.at(now().plus(pause), this::startAgain));
            init.at(now().plus(LONGEST_STOP).plus(pause), () -> {
                site.world().happened(new WorldEvent.Disturbed(List.of(machine.id()), now()));
                reboot();
            });
        });
    }

    /**
     * Shuts down with as much time as that takes, and starts again.
     *
     * @param stop how long rgmanager keeps its services and their locks at first, as it does during a slow stop
     * @param off  the time without power
     */
    public void rebootInOrder(Duration stop, Duration off) {
        stopping = true;
        var init = machine.process("init").orElseThrow();
        init.at(now().plus(stop), this::stopDaemons);
        Runnable restart = () -> {
            machine.powerOff();
            site.world().time().after(off, machine::powerOn);
        };
        waitFor(init, () -> !running("cmand"), restart);
        // A frozen or failed service keeps its locks. The stop of the other daemons then fails, as does the node.
        waitFor(init, () -> rgmanager().isEmpty(), () -> init.at(now().plus(SLOWEST_BOOT), () -> {
            if (holdsState()) {
                site.world().happened(new WorldEvent.Disturbed(List.of(machine.id()), now()));
                restart.run();
            }
        }));
    }

    private void stopDaemons() {
        stopping = true;
        say("init", "shutting down");
        machine.process(LockUser.PROGRAM).ifPresent(SimulatedProcess::end);
        rgmanager().ifPresent(Rgmanager::endInOrder);
        machine.process("init").ifPresent(init -> waitFor(init, () -> rgmanager().isEmpty(), () -> unmount(init, () -> {
            fenced().ifPresent(Fenced::leaveAndEnd);
            waitFor(init, () -> !running("fenced"), () -> {
                machine.process("dlmd").ifPresent(SimulatedProcess::end);
                qdiskd.filter(_ -> running("qdiskd")).ifPresent(Qdiskd::stop);
                waitFor(init, () -> !running("qdiskd"), () -> cmand().ifPresent(Cmand::leave));
            });
        })));
    }

    /** The stop of the unit {@code dlm.service}. */
    private void unmount(SimulatedProcess init, Runnable then) {
        if (kernel().filter(SimulatedKernel::hasLockspace).isPresent()) {
            kernel().get().unmountAll();
            init.at(now().plus(UNMOUNT_LIMIT), () -> kernel().filter(SimulatedKernel::hasLockspace).ifPresent(_ -> {
                site.world().happened(new WorldEvent.Disturbed(List.of(machine.id()), now()));
                reboot();
            }));
        }
        waitFor(init, () -> kernel().filter(SimulatedKernel::hasLockspace).isEmpty()
                && !Rejoin.listsKernelLockspace(machine), then);
    }

    private void waitFor(SimulatedProcess init, BooleanSupplier over, Runnable then) {
        if (over.getAsBoolean()) {
            then.run();
        } else {
            init.at(now().plus(QUICKEST_START), () -> waitFor(init, over, then));
        }
    }
}

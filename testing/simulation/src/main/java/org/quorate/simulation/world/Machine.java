package org.quorate.simulation.world;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/** A machine: on or off, with processes while it is on and a disk that outlives them. */
public final class Machine implements Comparable<Machine> {
    private final NodeId id;
    private final NodeName name;
    private final World world;
    private final List<SimulatedProcess> processes = new ArrayList<>();
    private final SortedMap<String, Object> disk = new TreeMap<>();
    private final SortedMap<String, Object> memoryFiles = new TreeMap<>();
    /** Programs that stand still for good some time after each start. */
    private final SortedMap<String, Duration> hanging = new TreeMap<>();
    /** Programs whose core threads do so, while others of theirs go on. */
    private final SortedMap<String, Duration> hangingCores = new TreeMap<>();
    /** How long a process takes for each thing that it does. */
    private Duration pace = Duration.ZERO;
    private Supplier<Duration> hesitation = () -> Duration.ZERO;
    private boolean on;
    private boolean dismantled;
    private int boots;
    private int stops;

    Machine(NodeId id, NodeName name, World world) {
        this.id = id;
        this.name = name;
        this.world = world;
    }

    /** Its node id. */
    public NodeId id() {
        return id;
    }

    /** Its node name. */
    public NodeName name() {
        return name;
    }

    /** Whether it has power. */
    public boolean isOn() {
        return on;
    }

    /** How many times it was switched on. */
    public int boots() {
        return boots;
    }

    /** Whether all of it stands still, as a virtual machine does that its host forgot. */
    public boolean isPaused() {
        return stops > 0;
    }

    /** What survives everything. */
    public SortedMap<String, Object> disk() {
        return disk;
    }

    /** What survives the processes but not the machine: files below {@code /run}. */
    public SortedMap<String, Object> runDirectory() {
        return memoryFiles;
    }

    /** The living process of that name. */
    public Optional<SimulatedProcess> process(String process) {
        return processes.stream().filter(one -> one.name().equals(process)).findFirst();
    }

    /** Starts a process; the machine is on. */
    public SimulatedProcess start(String process) {
        assert on : name + " is off";
        var started = new SimulatedProcess(process, this, world.time());
        for (int i = 0; i < stops; i++) {
            started.pause();
        }
        processes.add(started);
        hangLater(started);
        return started;
    }

    private void hangLater(SimulatedProcess process) {
        var after = hanging.get(process.name());
        if (after != null) {
            world.time().after(after, process::pause);
        }
        var core = hangingCores.get(process.name());
        if (core != null) {
            world.time().after(core, () -> process.hangCore(true));
        }
    }

    /** From now on, a program stands still for good so long after each start; what runs of it does so too. */
    public void hangs(String program, Duration after) {
        hanging.put(program, after);
        process(program).ifPresent(this::hangLater);
    }

    /** From now on, the core thread of a program hangs for good so long after each start; its other threads go on. */
    public void coreHangs(String program, Duration after) {
        hangingCores.put(program, after);
        process(program).ifPresent(this::hangLater);
    }

    /** From now on, its processes take so long for each thing that they do. */
    public void slowDown(Duration each) {
        pace = each;
    }

    Duration pace() {
        return pace;
    }

    /** From now on, so much time passes between two things that one event leads to; mostly none. */
    public void hesitates(Supplier<Duration> pauses) {
        hesitation = pauses;
    }

    Duration hesitation() {
        return hesitation.get();
    }

    /** Cuts its power off for good. */
    public void dismantle() {
        powerOff();
        dismantled = true;
    }

    void ended(SimulatedProcess process) {
        processes.remove(process);
        world.happened(new WorldEvent.ProcessEnded(id, process.name()));
    }

    /** Switches it on; its daemons start as they are installed. */
    public void powerOn() {
        if (!on && !dismantled) {
            on = true;
            boots++;
            world.happened(new WorldEvent.PoweredOn(id, boots));
            world.boot(this);
        }
    }

    /** Cuts its power off. */
    public void powerOff() {
        if (on) {
            on = false;
            stops = 0;
            memoryFiles.clear();
            while (!processes.isEmpty()) {
                processes.getLast().end();
            }
            world.happened(new WorldEvent.PoweredOff(id));
        }
    }

    /** Lets all of it stand still. */
    public void pause() {
        stops++;
        List.copyOf(processes).forEach(SimulatedProcess::pause);
    }

    /** Lets it go on. */
    public void resume() {
        if (stops > 0) {
            stops--;
            List.copyOf(processes).forEach(SimulatedProcess::resume);
        }
    }

    @Override
    public int compareTo(Machine other) {
        return id.compareTo(other.id);
    }

    @Override
    public String toString() {
        return name.name();
    }
}

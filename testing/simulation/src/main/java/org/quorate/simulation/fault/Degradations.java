package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.simulation.daemon.Cmand;
import org.quorate.simulation.daemon.Rgmanager;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.world.WorldEvent;

/** Gradual faults of machines: they are slow, hesitate, forget their files, and are walled in. */
public final class Degradations {
    private static final List<String> PROGRAMS = List.of("dlmd");

    private Degradations() {}

    /** All kinds. */
    public static List<Fault> all() {
        return List.of(slowMachines(), hesitation(), lostFiles(), firewalls(), repeatedMessages(), staleNotes(),
                blackouts(), Interruptions.ofFencing());
    }

    /** A machine has a tenth of its speed for some time. */
    static Fault slowMachines() {
        return new Fault("slow machine", Duration.ofSeconds(45), scene -> scene.nodeThatIsOn().ifPresent(node -> {
            var each = scene.chance().between(Duration.ofMillis(1), Duration.ofMillis(10));
            var lasting = scene.chance().between(Duration.ofSeconds(1), Duration.ofSeconds(30));
            scene.say(node.machine() + " takes " + each.toMillis() + " ms for everything for " + lasting.toMillis()
                    + " ms");
            node.machine().slowDown(each);
            scene.undoAfter(lasting, () -> node.machine().slowDown(Duration.ZERO));
        }));
    }

    /** Time passes between two things that one event leads to, and anything may happen meanwhile. */
    static Fault hesitation() {
        return new Fault("hesitation", Duration.ofSeconds(40), scene -> scene.nodeThatIsOn().ifPresent(node -> {
            int often = scene.chance().between(5, 300);
            var lasting = scene.chance().between(Duration.ofSeconds(5), Duration.ofSeconds(40));
            var longest = scene.chance().between(Duration.ofMillis(1), Duration.ofMillis(800));
            scene.say(node.machine() + " hesitates up to " + longest.toMillis() + " ms for " + lasting.toMillis()
                    + " ms");
            var chance = scene.chance().branch();
            node.machine().hesitates(() -> chance.permille(often) ? chance.between(Duration.ZERO, longest)
                    : Duration.ZERO);
            scene.undoAfter(lasting, () -> node.machine().hesitates(() -> Duration.ZERO));
        }));
    }

    /** A machine loses its power, and what daemons had written down to outlive that: all of it, or the last of it. */
    static Fault lostFiles() {
        return new Fault("lost files", Duration.ofSeconds(60), scene -> scene.nodeThatIsOn().ifPresent(node -> {
            boolean all = scene.chance().permille(500);
            var before = new TreeMap<>(node.machine().disk());
            var later = scene.chance().between(Duration.ofSeconds(1), Duration.ofSeconds(20));
            scene.undoAfter(later, () -> {
                scene.say(node.machine() + " loses power and " + (all ? "all its files" : "what it wrote in the last "
                        + later.toMillis() + " ms"));
                node.reboot();
                // The voting records are synced before anybody relies on them, so they are kept or lost whole.
                before.compute(Cmand.VOTES, (name, _) -> node.machine().disk().get(name));
                bringBack(node.machine().disk(), all ? new TreeMap<>() : before);
            });
        }));
    }

    /** What members of the group say to each other comes twice at times. */
    static Fault repeatedMessages() {
        return new Fault("repeated messages", Duration.ofSeconds(50), scene -> {
            int permille = scene.chance().between(10, 300);
            var lasting = scene.chance().between(Duration.ofSeconds(1), Duration.ofSeconds(20));
            scene.say(permille + " of 1000 messages come twice for " + lasting.toMillis() + " ms");
            scene.site().links().repeat(permille);
            scene.undoAfter(lasting, () -> scene.site().links().repeat(0));
        });
    }

    /** An rgmanager is killed, and what it has written down for the next one is gone, or as it was some time ago. */
    static Fault staleNotes() {
        return new Fault("stale notes", Duration.ofSeconds(50), scene -> scene.nodeThatIsOn().ifPresent(node -> {
            var machine = node.machine();
            Object before = scene.chance().permille(500) ? null : machine.runDirectory().get(Rgmanager.REMEMBERED);
            int boot = machine.boots();
            scene.undoAfter(scene.chance().between(Duration.ZERO, Duration.ofSeconds(20)), () -> {
                if (machine.isOn() && machine.boots() == boot && machine.process("rgmanager").isPresent()) {
                    scene.say("rgmanager of " + machine + " is killed, and "
                            + (before == null ? "has left no notes" : "its notes are old"));
                    machine.process("rgmanager").get().end();
                    machine.runDirectory().remove(Rgmanager.REMEMBERED);
                    if (before != null) {
                        machine.runDirectory().put(Rgmanager.REMEMBERED, before);
                        scene.site().world().happened(new WorldEvent.NotesRolledBack(machine.id()));
                    }
                }
            });
        }));
    }

    /** Several machines lose their power at once, for a moment or for longer. */
    static Fault blackouts() {
        return new Fault("blackout", Duration.ofSeconds(60), scene -> scene.site().nodes().stream()
                .filter(node -> node.machine().isOn() && scene.chance().permille(500)).forEach(node -> {
                    scene.say(node.machine() + " loses power with others");
                    node.machine().powerOff();
                    scene.undoAfter(scene.chance().between(Duration.ofMillis(100), Duration.ofSeconds(15)),
                            node.machine()::powerOn);
                }));
    }

    private static void bringBack(SortedMap<String, Object> disk, SortedMap<String, Object> files) {
        disk.clear();
        disk.putAll(files);
    }

    /** A firewall holds back what the same daemon of two nodes says to each other, in one direction or both. */
    static Fault firewalls() {
        return new Fault("firewall", Duration.ofSeconds(60), scene -> {
            SimulatedNode one = scene.node();
            SimulatedNode other = scene.node();
            var program = scene.chance().oneOf(PROGRAMS);
            boolean both = scene.chance().permille(500);
            var lasting = scene.chance().between(Duration.ofSeconds(1), Duration.ofSeconds(30));
            if (one != other) {
                scene.say("a firewall holds back what " + program + " of " + one.machine() + " says to "
                        + other.machine() + (both ? ", and back," : "") + " for " + lasting.toMillis() + " ms");
                hold(scene, program, one, other, lasting);
                if (both) {
                    hold(scene, program, other, one, lasting);
                }
            }
        });
    }

    static void hold(FaultContext scene, String program, SimulatedNode from, SimulatedNode to, Duration lasting) {
        var firewall = scene.site().world().firewall();
        firewall.close(program, from.machine().id(), to.machine().id());
        scene.undoAfter(lasting, () -> firewall.open(program, from.machine().id(), to.machine().id()));
    }
}

package org.quorate.tools.pacemaker.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Names;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;
import org.quorate.tools.pacemaker.output.Tag;

/** The {@code stonith} resources that become fence devices. */
final class FenceDevices {
    private static final int LONGEST_NAME = 200;

    private final Cib cib;
    private final Nodes nodes;
    private final Notes notes;
    private final Names names = new Names(LONGEST_NAME);
    private final List<FenceDevice> all = new ArrayList<>();
    private final Map<String, FenceDevice> enabled = new HashMap<>();
    private final Set<String> withoutDevice = new HashSet<>();
    private final List<Resource> sbd = new ArrayList<>();

    FenceDevices(Cib cib, Nodes nodes, List<Resource> resources, Map<Origin, String> refused, Notes notes) {
        this.cib = cib;
        this.nodes = nodes;
        this.notes = notes;
        for (Resource resource : resources) {
            if (resource.kind() != Resource.Kind.PRIMITIVE || !resource.agent().fences()) {
                continue;
            }
            resource.lineage().skip(1).forEach(above -> notes.about(Fencing.SUBJECT).approximated(above.origin(),
                    "its fence devices stand alone, because they do not run on a node"));
            if (refused.containsKey(resource.origin())) {
                notes.about(Fencing.SUBJECT).leftOut(resource.origin(), refused.get(resource.origin()));
            } else {
                read(resource, notes.about(Fencing.SUBJECT));
            }
            if (all.isEmpty() || !all.getLast().resource().equals(resource)) {
                // It has become no device, and has a note that says so.
                resource.element().reported();
            }
        }
    }

    private void read(Resource resource, Notes general) {
        String type = FencePlugins.type(resource);
        Values parameters = resource.parameters();
        Optional<FencePlugins.Replacement> replacement = FencePlugins.replacement(type, parameters);
        if (FencePlugins.isSbd(type)) {
            sbd.add(resource);
            withoutDevice.add(resource.id());
        } else if (FencePlugins.needsNoDevice(type)) {
            withoutDevice.add(resource.id());
            general.approximated(resource.origin(), type + " cannot make sure that a node is off, so its nodes rely on"
                    + " their other devices, or else on the watchdog");
        } else if (parameters.isIncomplete()) {
            general.leftOut(resource.origin(), "its parameters depend on a rule, or are kept by cibsecret");
        } else if (FencePlugins.isFenceAgent(type)) {
            add(resource, type, parameters);
        } else if (replacement.isPresent()) {
            notes.about(resource).approximated(resource.origin(), replacement.get().agent() + " replaces the plugin "
                    + type + "; test it with fence_check");
            add(resource, replacement.get().agent(), replacement.get().translate(parameters));
        } else if (FencePlugins.canRun(type, parameters)) {
            bridge(resource, type, notes.about(resource));
        } else {
            general.leftOut(resource.origin(), "fence_glue cannot run " + type + " with these parameters; add a"
                    + " fencedevice with an agent of the package fence-agents");
        }
    }

    private void bridge(Resource resource, String type, Notes own) {
        own.approximated(resource.origin(), "fence_glue runs the plugin " + type + ", which each node needs, with"
                + " cluster-glue. It is trusted as before, and fence_check cannot test it; make sure with fence_node"
                + " that it resets a node that hangs");
        if (FencePlugins.asksGuest(type, resource.parameters())) {
            own.approximated(resource.origin(), "the guest is switched off and on, because its reset_method would not"
                    + " reset one that hangs");
        }
        add(resource, FencePlugins.BRIDGE, FencePlugins.bridged(type, resource.parameters(), nodes::has));
    }

    private void add(Resource resource, String agent, Values parameters) {
        Notes own = notes.about(resource);
        String usual = cib.properties().word("fencing-action", "").endsWith("off") ? "off" : "reboot";
        var device = new FenceDevice(resource, names.claim(resource.origin(), own), agent, parameters, usual);
        all.add(device);
        if (resource.isStopped()) {
            own.approximated(resource.origin(), "it is disabled, so no node's method uses it");
        } else if (!Set.of("reboot", "off", "on").contains(device.action())) {
            own.leftOut(resource.origin(), "its action is neither reboot nor off, so no node's method uses it");
        } else {
            enabled.putIfAbsent(resource.id(), device);
        }
    }

    /** Whether the resource of this id has become no device because it switches nothing. */
    boolean switchesNothing(String id) {
        return withoutDevice.contains(id);
    }

    /** Whether sbd was one of them. */
    boolean hadSbd() {
        return !sbd.isEmpty();
    }

    /** The first disk that sbd fences through. */
    Optional<SbdDisk> sbdDisk() {
        return sbd.stream().filter(one -> FencePlugins.usesSbdDisk(FencePlugins.type(one)) && !one.isStopped())
                .findFirst().map(SbdDisk::of);
    }

    /** Says what becomes of sbd's resources, except the one that has become the quorum disk. */
    void reportSbd(Optional<SbdDisk> converted) {
        sbd.stream().map(Resource::origin).filter(one -> converted.map(SbdDisk::origin).filter(one::equals).isEmpty())
                .forEach(one -> notes.about(Fencing.SUBJECT).approximated(one, "the watchdog replaces sbd, and uses no"
                        + " disk; disable sbd, which holds the device"));
    }

    /** Those that can be used, in the order of the CIB. */
    List<FenceDevice> enabled() {
        return all.stream().filter(device -> device.equals(enabled.get(device.resource().id()))).toList();
    }

    Optional<FenceDevice> enabled(String id) {
        return Optional.ofNullable(enabled.get(id));
    }

    Tag tag(TimeLimits limits) {
        var tag = new Tag("fencedevices");
        for (FenceDevice device : all) {
            Notes own = notes.about(device.resource());
            tag.add(own.explain(device.definition(limits, own)));
        }
        return tag;
    }
}

package org.quorate.tools.pacemaker.resource;

import java.util.List;
import java.util.Set;
import org.quorate.agents.OcfName;
import org.quorate.tools.pacemaker.cib.Agent;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.output.Names;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Tag;

/** Writes primitives as elements with unique names: {@code ocf}, {@code systemd}, {@code vm} and so on. */
public final class ResourceTags {
    private static final int LONGEST_NAME = 200;
    /** With {@code vm:} before it, 63 bytes. */
    private static final int LONGEST_VM_NAME = 60;
    private static final Set<String> OLD_OPTIONS = Set.of("target_role", "target-role");
    private static final String UNIT = ".+\\.(service|socket|mount|automount|swap|target|path|timer|slice|scope)";

    private final Names names = new Names(LONGEST_NAME);
    private final Names vmNames = new Names(LONGEST_VM_NAME);

    /** Reserves the name of a primitive's element. */
    public String name(Resource primitive, Notes notes) {
        return VirtualMachine.isOne(primitive) ? vmNames.claim(VirtualMachine.likelyName(primitive))
                : names.claim(primitive.origin(), notes);
    }

    /** The element with its actions. Alone means that it is a VM that forms no service with other resources. */
    public static Tag tag(Resource primitive, String name, boolean alone, Actions actions, Notes notes) {
        Tag tag = VirtualMachine.isOne(primitive) ? VirtualMachine.tag(primitive, name, alone, notes)
                : ClusterFileSystem.isOne(primitive) ? ClusterFileSystem.tag(primitive, name, notes)
                : KernelLocks.isDaemon(primitive) ? placeholder(primitive, name, notes)
                : primitive.agent().standard().equals("ocf") ? ocf(primitive, name, notes)
                : ofSystem(primitive, name, notes);
        if (primitive.agent().isOcf("drbd")) {
            notes.approximated(primitive.origin(), "if drbd.conf has the handler crm-fence-peer, that no longer keeps a"
                    + " stale peer from being promoted; replace it");
        }
        actions.addTo(tag);
        primitive.element().attribute("description").ifPresent(tag::comment);
        return tag.from(primitive.origin());
    }

    private static Tag placeholder(Resource daemon, String name, Notes notes) {
        daemon.parameters().all();
        notes.approximated(daemon.origin(), KernelLocks.successor(daemon) + "; a Dummy takes its place, because the"
                + " constraints or options of the lock daemons also restrict what follows them");
        return new Tag("ocf").set("name", name).set("provider", "heartbeat").set("type", "Dummy");
    }

    private static Tag ocf(Resource primitive, String name, Notes notes) {
        Agent agent = primitive.agent();
        var tag = new Tag("ocf").set("name", name).set("provider", agent.provider()).set("type", agent.type());
        for (String parameter : primitive.parameters().namesBesides(OLD_OPTIONS)) {
            tag.set(OcfName.attribute(parameter), primitive.parameters().get(parameter).orElseThrow());
        }
        if (primitive.parameters().names().contains("1")) {
            notes.approximated(primitive.origin(), "the agent gets its numbered parameters as variables, such as"
                    + " OCF_RESKEY_1; if it is a script of Heartbeat, which takes arguments, call it from a <script>");
        }
        return tag;
    }

    private static Tag ofSystem(Resource primitive, String name, Notes notes) {
        String type = primitive.agent().type();
        List<String> parameters = primitive.parameters().namesBesides(OLD_OPTIONS);
        if (!parameters.isEmpty()) {
            notes.approximated(primitive.origin(), "units and scripts take no parameters, such as "
                    + String.join(", ", parameters));
        }
        if (primitive.agent().standard().equals("lsb") || type.startsWith("/")) {
            return new Tag("script").set("name", name).set("file", type.startsWith("/") ? type : "/etc/init.d/" + type);
        }
        if (primitive.agent().standard().equals("service")) {
            notes.approximated(primitive.origin(), "it is taken for a systemd unit; use <script> for an init script");
        }
        // Pacemaker names an instance of a template unit after the node.
        if (type.matches(".*@(\\.[a-z]+)?")) {
            notes.approximated(primitive.origin(), "the unit is a template; add the name of its instance after the @");
        }
        return new Tag("systemd").set("name", name).set("unit", type.matches(UNIT) ? type : type + ".service");
    }
}

package org.quorate.tools.pacemaker.resource;

import java.util.Optional;
import java.util.Set;
import org.quorate.agents.OcfName;
import org.quorate.config.edit.NewElement;
import org.quorate.tools.pacemaker.cib.Agent;
import org.quorate.tools.pacemaker.cib.Copies;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Values;

/** The reasons for which a resource cannot run under rgmanager, as far as the validator does not know them. */
public final class Obstacles {
    private static final Set<String> STANDARDS = Set.of("ocf", "lsb", "systemd", "service");
    private static final Set<String> OTHER_FILE_SYSTEMS = Set.of("gfs", "ocfs2");
    private static final Set<String> OTHER_LOCK_USERS = Set.of("o2cb", "ocfs2", "gfs2", "clvm", "clvmd", "cmirrord",
            "cman");

    private Obstacles() {}

    /** Why a resource, with all that it contains, is left out; empty if nothing speaks against it. */
    public static Optional<String> of(Resource resource) {
        return Optional.ofNullable(switch (resource.kind()) {
            case PRIMITIVE -> ofPrimitive(resource);
            case CLONE -> ofClone(resource);
            case GROUP -> null;
            case BUNDLE -> "there are no bundles; run the container with the agent podman or docker";
        });
    }

    private static String ofClone(Resource clone) {
        Values options = clone.settings().inherited();
        if (Copies.sharesNodes(options)) {
            return clone.isPromotable() ? "a node runs only one instance of a service with a primary"
                    : "its instances share one address, which belongs on one node; use a load balancer";
        }
        return clone.isPromotable() && options.number("promoted-max").orElse(1) > 1
                ? "a service has only one primary" : null;
    }

    private static String ofPrimitive(Resource primitive) {
        Agent agent = primitive.agent();
        Values parameters = primitive.parameters();
        if (!STANDARDS.contains(agent.standard()) || agent.type().isBlank() || agent.standard().equals("ocf")
                && OcfName.of(Optional.of(agent.provider()), Optional.of(agent.type())).isEmpty()) {
            return agent + " is not an OCF agent, systemd unit or init script";
        }
        if (needsCorosync(agent, parameters)) {
            return "of the shared storage that needs cluster locks, only GFS2 as a Filesystem and LVM with lvmlockd"
                    + " are supported";
        }
        if (agent.isOcf("remote")) {
            return "there are no remote nodes; make the machine a full member";
        }
        if (agent.isOcf("ClusterMon")) {
            return "it reports Pacemaker's status; use <notify>, clustat or the web console";
        }
        if (agent.isOcf("booth-site")) {
            return "there are no tickets";
        }
        if (parameters.isIncomplete()) {
            return "its parameters depend on a rule, or are kept by cibsecret; add it with the values for all nodes";
        }
        return parameters.names().stream().filter(name -> agent.standard().equals("ocf") && !canPass(name))
                .findFirst().map(name -> "a parameter cannot be called " + name).orElse(null);
    }

    private static boolean needsCorosync(Agent agent, Values parameters) {
        return OTHER_LOCK_USERS.contains(agent.type().replaceFirst("\\.service$", ""))
                || agent.isOcf("Filesystem") && OTHER_FILE_SYSTEMS.contains(parameters.word("fstype", ""))
                || agent.isOcf("LVM-activate") && parameters.word("vg_access_mode", "").equals("clvmd");
    }

    /** rgmanager reads {@code ref} and the names with two underscores itself. */
    private static boolean canPass(String name) {
        return NewElement.isName(OcfName.attribute(name)) && name.matches("\\p{ASCII}{1,200}")
                && !name.startsWith("__") && !name.matches("ref|xmlns") && OcfName.parameter(name).equals(name);
    }
}

package org.quorate.tools.pacemaker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.agents.OcfFolder;
import org.quorate.agents.OcfProblems;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Constraint;
import org.quorate.tools.pacemaker.cib.Constraints;
import org.quorate.tools.pacemaker.cib.Corosync;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Resources;
import org.quorate.tools.pacemaker.cib.Unreadable;
import org.quorate.tools.pacemaker.cluster.ClusterSections;
import org.quorate.tools.pacemaker.cluster.Node;
import org.quorate.tools.pacemaker.cluster.Nodes;
import org.quorate.tools.pacemaker.output.Note;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;
import org.quorate.tools.pacemaker.output.Printout;
import org.quorate.tools.pacemaker.output.Tag;
import org.quorate.tools.pacemaker.resource.KernelLocks;
import org.quorate.tools.pacemaker.service.ServiceSection;

/** A valid cluster.conf for a CIB, the notes on how the two differ, and the means to predict its failovers. */
record Conversion(Printout printout, List<Note> notes, Failovers failovers, KernelLocks kernelLocks) {
    /** Leaving a resource out can show the next error, as with three resources that must not share a value. */
    private static final int MOST_ROUNDS = 8;

    /**
     * Converts and validates. The validator's rules for resources are not repeated here: what it refuses is left out,
     * and the conversion starts again.
     *
     * @throws Unreadable if there is no valid result
     */
    static Conversion of(Element configuration, Corosync corosync, OcfFolder agents, AgentCatalogue fenceAgents) {
        Map<Origin, String> refused = new HashMap<>();
        for (int round = 1;; round++) {
            Conversion conversion = attempt(configuration, corosync, fenceAgents, refused);
            List<Problem> errors = errors(conversion.printout(), agents);
            if (errors.isEmpty()) {
                return conversion;
            }
            int known = refused.size();
            errors.forEach(error -> conversion.causesOf(error)
                    .forEach(origin -> refused.putIfAbsent(origin, "the validator refuses it: " + reason(error))));
            if (refused.size() == known || round == MOST_ROUNDS) {
                throw new Unreadable(Origin.Input.CIB, 0, "the result would not be a valid cluster.conf: "
                        + reason(errors.getFirst()));
            }
        }
    }

    private static Conversion attempt(Element configuration, Corosync corosync, AgentCatalogue fenceAgents,
            Map<Origin, String> refused) {
        var notes = new Notes();
        var cib = new Cib(configuration);
        var nodes = new Nodes(cib, corosync, notes);
        var resources = new Resources(cib, nodes.all().size(), nodes.pingHosts(), notes.about(ServiceSection.class));
        List<Constraint> constraints = Constraints.read(cib, resources, notes.about(ServiceSection.class));
        var sections = new ClusterSections(cib, corosync, nodes, fenceAgents::metadataIfInstalled, notes);
        var kernelLocks = KernelLocks.of(resources.all(), refused);
        Tag cluster = sections.tag(resources.all(), constraints, refused, kernelLocks.isUsed());
        kernelLocks.tag().ifPresent(cluster::add);
        kernelLocks.warn(notes);
        var services = new ServiceSection(cib, nodes, notes).convert(resources.all(), constraints, refused);
        cluster.add(services.rm());
        cib.reportUnread(notes);
        List<Note> all = notes.all();
        cluster.comment("Imported from Pacemaker. " + (isComplete(all) ? "" : "INCOMPLETE: search for \"left out\". ")
                + "Read the comments, and run ccs_config_validate on each node.");
        notes.explainRest(cluster);
        return new Conversion(new Printout(cluster), all, new Failovers(nodes.all().stream().map(Node::name).toList(),
                sections.ranWithoutMajority(), services.expectation()), kernelLocks);
    }

    /** The resources without which an error would not arise. A cluster may be unfit for the kernel's locks at all. */
    private List<Origin> causesOf(Problem error) {
        return printout.origin(error.at().line()).map(List::of).orElseGet(() -> error.code().startsWith("kernel-")
                ? kernelLocks.users().stream().map(Resource::origin).toList() : List.of());
    }

    private static List<Problem> errors(Printout printout, OcfFolder agents) {
        var file = ClusterFile.parse(printout.bytes());
        return ClusterValidation.of(file).and(file.root().map(root -> OcfProblems.of(root, agents)).orElse(List.of()))
                .problems().stream().filter(Problem::isError).toList();
    }

    /** Without lines, which are those of a discarded attempt, and without values, which may be passwords. */
    private static String reason(Problem error) {
        return error.code().equals("resource-unique") ? "an earlier resource has the same file, unit or address"
                : error.what().replaceAll(" \\((first in )?line [0-9]+\\)", "");
    }

    private static boolean isComplete(List<Note> notes) {
        return notes.stream().noneMatch(note -> note.kind() == Note.Kind.LEFT_OUT);
    }

    /** Whether all resources and mandatory constraints are converted. */
    boolean isComplete() {
        return isComplete(notes);
    }
}

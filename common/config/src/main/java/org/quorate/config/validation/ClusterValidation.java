package org.quorate.config.validation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.AcceptedWarning;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterReader;
import org.quorate.config.VoteRules;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.edit.Outline;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;
import org.quorate.config.xml.Section;

/**
 * Everything that can be said of a cluster.conf from the file alone: what {@code ClusterReading} finds, which is what
 * would stop the daemons, and besides names nobody knows, references to nothing, duplicates, and rules between sections
 * that no daemon reads together. For people and their tools; daemons start with what they can use.
 *
 * @param config   absent exactly when a problem is an error
 * @param problems all of them, by place; notices among them
 */
public record ClusterValidation(Optional<ClusterConfig> config, List<Problem> problems) {
    public ClusterValidation {
        problems = List.copyOf(problems);
    }

    /** Validates a parsed file, wherever that is done. */
    public static ClusterValidation of(ClusterFile file) {
        return of(file, ResourceTypes.ofSchema());
    }

    /** Validates a parsed file, also by what agents of one's own say of themselves. */
    public static ClusterValidation of(ClusterFile file, ResourceTypes types) {
        Problems found = new Problems();
        var outline = file.root().filter(root -> root.attribute(Outline.ATTRIBUTE).isPresent());
        if (outline.isPresent()) {
            Section.of(outline.get(), found).error("outline", "this is only the outline that ordinary users see",
                    Outline.REMEDY);
            return new ClusterValidation(Optional.empty(), found.inOrder());
        }
        Optional<ClusterConfig> config = file.root().flatMap(root -> new ClusterReader(root, found).read());
        config.ifPresent(cluster -> check(cluster, types, found));
        List<Problem> all = Problems.inOrder(Stream.concat(file.problems().stream(), found.inOrder().stream()));
        return new ClusterValidation(config.filter(_ -> all.stream().noneMatch(Problem::isError)), all);
    }

    /** With findings of others, who know more than the file. */
    public ClusterValidation and(List<Problem> others) {
        List<Problem> all = Problems.inOrder(Stream.concat(problems.stream(), others.stream()));
        return new ClusterValidation(config.filter(_ -> all.stream().noneMatch(Problem::isError)), all);
    }

    private static void check(ClusterConfig config, ResourceTypes types, Problems problems) {
        Section cluster = Section.of(config.root(), problems);
        SchemaRules.check(config.root(), problems);
        VoteRules.checkIgnored(cluster, config);
        QuorumDiskRules.check(cluster, config);
        SecondRingRules.check(cluster, config);
        WatchdogRules.check(cluster, config);
        boolean selfFencing = WatchdogConfig.of(config).isPresent();
        for (Section node : cluster.child("clusternodes").children("clusternode")) {
            node.text("name").filter(name -> !name.equals(name.strip())).ifPresent(name ->
                    node.error("node-name", "node name " + Problem.quoted(name) + " can never resolve",
                            "use " + Problem.quoted(name.strip())));
            if (!selfFencing && node.child("fence").children("method").isEmpty()) {
                problems.add(node.element().orElseThrow().at(), Problem.Severity.NOTICE, "node-unfenced",
                        node.subject() + " has no fence method", "if it fails, recovery waits for fence_ack_manual");
            }
        }
        cluster.children(AcceptedWarning.ELEMENT).stream().filter(one -> one.has("until")
                && AcceptedWarning.of(one.element().orElseThrow()).isEmpty()).forEach(one -> one.warning(
                        "accepted-until", "until is no time, so the warning is not accepted",
                        "write it like 2030-01-31T18:00:00Z"));
        Section rm = cluster.child("rm").lenient();
        SizeRules.checkNodes(cluster.child("clusternodes"));
        SizeRules.checkServices(rm);
        DomainRules.check(rm.child("failoverdomains"), config);
        EventRules.check(rm, config);
        ResourceTreeRules.check(rm, config, types);
        KernelRules.check(config, problems);
    }

    /** Whether the file may be put into force. */
    public boolean accepted() {
        return config.isPresent();
    }
}

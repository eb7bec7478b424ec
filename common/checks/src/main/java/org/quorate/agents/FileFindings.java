package org.quorate.agents;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.schema.ResourceType;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.validation.SettingAdvice;
import org.quorate.config.validation.UnusedSettings;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.essential.EssentialsLookup;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.FenceFindings;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.system.Paths;
import org.quorate.system.ProcessOwner;

/** All findings about a cluster.conf on this node. The commands and the log of ccsd show them. */
public final class FileFindings {
    private FileFindings() {}

    /** Errors, warnings and notices, those about installed agents among them. */
    public static ClusterValidation of(ClusterFile file, Paths paths) {
        return of(file, paths, AgentCatalogue.of(paths));
    }

    /** The same for a caller that validates often, and keeps the fence agents' metadata. */
    public static ClusterValidation of(ClusterFile file, Paths paths, AgentCatalogue fenceAgents) {
        return withQdiskd(atAnyTime(file, paths, fenceAgents, Optional::empty), paths);
    }

    /** The same for a file that is to replace the active one, whose {@link EssentialFindings} it may keep. */
    public static ClusterValidation ofUpdate(ClusterFile file, Paths paths, AgentCatalogue fenceAgents) {
        return withQdiskd(atAnyTime(file, paths, fenceAgents, () -> active(paths)), paths);
    }

    private static Optional<Element> active(Paths paths) {
        try (var ccsd = CcsClient.connect(paths, "validator")) {
            return ClusterFile.parse(ccsd.document().document()).root();
        } catch (IOException notRunning) {
            return Optional.empty();
        }
    }

    private static ClusterValidation withQdiskd(ClusterValidation validation, Paths paths) {
        return validation.and(validation.config().filter(config -> config.hasQuorumDisk() && !isQdiskdRunning(paths))
                .map(SettingAdvice::withoutQdiskd).orElse(List.of()));
    }

    /** The findings for ccsd's log. ccsd has a file before qdiskd starts by it, so that is no finding there. */
    public static ClusterValidation beforeOtherDaemons(ClusterFile file, Paths paths) {
        return atAnyTime(file, paths, AgentCatalogue.of(paths), file::root);
    }

    private static ClusterValidation atAnyTime(ClusterFile file, Paths paths, AgentCatalogue fenceAgents,
            Supplier<Optional<Element>> active) {
        var agents = InstalledAgents.of(paths);
        // A file may name a type thousands of times.
        Map<String, Optional<ResourceType>> asked = new HashMap<>();
        var validation = ClusterValidation.of(file, name -> asked.computeIfAbsent(name, agents::own))
                .and(file.root().map(root -> OcfProblems.of(root, OcfFolder.of(paths))).orElse(List.of()));
        return validation.and(validation.config().map(SettingAdvice::of).orElse(List.of()))
                .and(validation.config().map(config -> FenceFindings.faults(config, fenceAgents::metadataIfInstalled))
                        .orElse(List.of()))
                .and(validation.config()
                        .map(config -> FenceFindings.undeclaredStorage(config, fenceAgents::metadataIfInstalled))
                        .orElse(List.of()))
                .and(validation.config()
                        .map(config -> FenceFindings.secondSpellings(config, fenceAgents::metadataIfInstalled))
                        .orElse(List.of()))
                .and(file.root().map(root -> EssentialFindings.problems(root, active, EssentialsLookup.ofThisMachine()))
                        .orElse(List.of()));
    }

    private static boolean isQdiskdRunning(Paths paths) {
        return ProcessOwner.namedIn(paths.pidFile("qdiskd")).isPresent();
    }

    /** Advice about the file as a whole: no fencing, and settings without effect. */
    public static List<String> advice(ClusterConfig config) {
        return Stream.concat(SettingAdvice.withoutFencing(config).stream(), UnusedSettings.line(config.root()).stream())
                .toList();
    }

    /** The errors and warnings, then the advice, one line each. */
    public static List<String> lines(ClusterValidation validation, String fileName) {
        var problems = validation.problems().stream().filter(problem -> problem.severity() != Problem.Severity.NOTICE);
        return Stream.concat(problems.map(problem -> problem.line(fileName)),
                validation.config().stream().flatMap(config -> advice(config).stream())).toList();
    }
}

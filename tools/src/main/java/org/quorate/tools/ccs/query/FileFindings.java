package org.quorate.tools.ccs.query;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.agents.InstalledAgents;
import org.quorate.agents.OcfFolder;
import org.quorate.agents.OcfProblems;
import org.quorate.config.ClusterFile;
import org.quorate.config.schema.ResourceType;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.validation.SettingAdvice;
import org.quorate.system.Paths;

/** Everything that is to be said of a file on this node: the same by whatever command somebody asks. */
public final class FileFindings {
    private FileFindings() {}

    /** Errors, warnings and notices, those about installed resource agents among them. */
    public static ClusterValidation of(ClusterFile file, Paths paths) {
        var agents = InstalledAgents.of(paths);
        // A file may name a type thousands of times.
        Map<String, Optional<ResourceType>> asked = new HashMap<>();
        var validation = ClusterValidation.of(file, name -> asked.computeIfAbsent(name, agents::own))
                .and(file.root().map(root -> OcfProblems.of(root, OcfFolder.of(paths))).orElse(List.of()));
        return validation.and(validation.config().map(SettingAdvice::of).orElse(List.of()));
    }
}

package org.quorate.rgmanager.crm;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.CommandLine;

/**
 * One call of a command by an agent.
 *
 * @param resource the agent's {@code OCF_RESOURCE_INSTANCE}; empty if it has none
 */
record Call(String command, String resource, List<String> arguments) {
    /** Carries the call out. */
    Answer answer(ClusterAccess cluster) {
        try {
            return switch (command) {
                case "crm_attribute" -> AttributeCommands.crmAttribute(this, cluster);
                case "crm_master" -> AttributeCommands.crmMaster(this, cluster);
                case "attrd_updater" -> AttributeCommands.attrdUpdater(this, cluster);
                case "crm_resource" -> ResourceCommand.crmResource(this, cluster);
                case "crm_node" -> StatusCommands.crmNode(this, cluster.snapshot());
                case "crm_mon" -> StatusCommands.crmMon(this, cluster.snapshot());
                case "cibadmin" -> StatusCommands.cibadmin(this);
                case "pacemakerd" -> StatusCommands.pacemakerd(this);
                default -> throw Refusal.usage("unknown command");
            };
        } catch (Refusal refusal) {
            return Answer.failure(refusal.status(), command + ": " + refusal.getMessage());
        }
    }

    /**
     * Parses the arguments, all of which must be options.
     *
     * @param letters as for getopt(3)
     * @param longs   separated by spaces: {@code node=N} makes {@code --node} mean {@code -N}, and a colon after the
     *                letter gives it an argument
     */
    CommandLine options(String letters, String longs) throws Refusal {
        var known = Arrays.stream(longs.split(" ")).map(word -> word.split("=", 2))
                .map(pair -> new CommandLine.LongOption(pair[0], pair[1].charAt(0), pair[1].endsWith(":"))).toList();
        var line = CommandLine.read(letters, known, arguments);
        if (line.mistake().isPresent()) {
            throw Refusal.usage(line.mistake().get().getMessage());
        }
        if (!line.words().isEmpty()) {
            throw Refusal.usage("unexpected argument '" + line.words().getFirst() + "'");
        }
        return line;
    }

    /** The resource that an option names, or else the agent's own. */
    String resourceOr(Optional<String> named) throws Refusal {
        String name = named.orElse(resource);
        if (name.isEmpty()) {
            throw Refusal.usage("no resource is named, and OCF_RESOURCE_INSTANCE is not set");
        }
        return name;
    }
}

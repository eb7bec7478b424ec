package org.quorate.tools.admin.setup;

import java.io.Console;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.cli.GarbledArguments;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.system.Paths;

/** Asks for the fence device at the terminal. */
record FenceDialog(Console terminal, AgentCatalogue agents) {
    static FencePlan ask(List<String> nodes) throws IOException {
        var terminal = System.console();
        if (terminal == null || !terminal.isTerminal()) {
            throw new IOException("no terminal to ask for the fence device; give --fence-agent. Nothing was changed");
        }
        return new FenceDialog(terminal, AgentCatalogue.of(Paths.ofSystem())).device(nodes);
    }

    private FencePlan device(List<String> nodes) throws IOException {
        while (true) {
            String agent = line("Fence agent (such as fence_ipmilan; ? lists all; none for no fencing)");
            if (agent.equals(FencePlan.NO_AGENT)) {
                return FencePlan.NONE;
            }
            if (!agents.names().contains(agent)) {
                terminal.printf("Installed agents: %s%n", String.join(" ", agents.names()));
                continue;
            }
            try {
                return FencePlan.parse(List.of(agent), options(agent, nodes), List.of(), nodes,
                        agents::metadataIfInstalled);
            } catch (IllegalArgumentException wrong) {
                terminal.printf("%s%n", wrong.getMessage());
            }
        }
    }

    private List<String> options(String agent, List<String> nodes) throws IOException {
        terminal.printf("Enter KEY=VALUE pairs, separated by spaces. 'man %s' lists the keys.%n", agent);
        var options = new ArrayList<>(words("For all nodes (such as username=admin lanplus=1)"));
        char[] password = terminal.readPassword("Password (empty for none): ");
        if (password != null && password.length > 0) {
            options.add("password=" + new String(password));
        }
        for (String node : nodes) {
            words("For " + node + " (such as ip=ADDRESS or plug=1)").forEach(word -> options.add(node + ":" + word));
        }
        if (options.stream().anyMatch(GarbledArguments::isGarbled)) {
            throw new IllegalArgumentException("An answer is not UTF-8; set the terminal to UTF-8 and type it again.");
        }
        return options;
    }

    private List<String> words(String question) throws IOException {
        return Stream.of(line(question).split("\\s+")).filter(word -> !word.isEmpty()).toList();
    }

    private String line(String question) throws IOException {
        return Optional.ofNullable(terminal.readLine("%s: ", question))
                .orElseThrow(() -> new IOException("cancelled. Nothing was changed")).strip();
    }
}

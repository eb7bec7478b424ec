package org.quorate.tools.admin.setup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cli.GarbledArguments;
import org.quorate.config.Secrets;
import org.quorate.config.xml.Spelling;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.AgentMetadata;

/** Asks for the fence device until it passes its check. Each round offers the answers of the one before. */
final class FenceDialog {
    private static final String NOTHING = "-";
    private static final Pattern FURTHER = Pattern.compile("(?:([^=\\s]+):\\s*)?([A-Za-z_][\\w-]*)\\s*(?:=\\s*(.*))?");
    /** The gap between two parameters on one line. */
    private static final Pattern GAP = Pattern.compile("(?<![=:\\s])\\s+(?=[\\w.:-]+=)(?=([^\"]*\"[^\"]*\")*[^\"]*$)");
    private static final List<String> OFTEN_NEEDED = List.of("lanplus", "ssl_insecure", "ssh");

    private final Terminal terminal;
    private final AgentCatalogue catalogue;
    private final ClusterPlan cluster;
    /** The values so far, none of them empty. */
    private final Map<Key, String> answers = new LinkedHashMap<>();
    /** The agents so far: the one that the parameters are for is last, and fence_kdump may stand before it. */
    private List<String> agents = List.of();
    /** The parameters of the last of {@link #agents}. */
    private AgentParameters parameters;

    /** A parameter of one node, or of all if the node is empty. */
    private record Key(String node, String name) {
        @Override
        public String toString() {
            return node.isEmpty() ? name : node + ":" + name;
        }
    }

    FenceDialog(Terminal terminal, AgentCatalogue catalogue, ClusterPlan cluster) {
        this.terminal = terminal;
        this.catalogue = catalogue;
        this.cluster = cluster;
    }

    /**
     * Returns a plan that has passed.
     *
     * @param check asks the devices, and returns their problems
     * @throws IOException if the user gives up
     */
    FencePlan ask(Function<FencePlan, List<String>> check) throws IOException {
        while (true) {
            askAgents();
            if (agents.contains(FencePlan.NO_AGENT)) {
                return FencePlan.NONE;
            }
            parameters = new AgentParameters(agents.getLast(),
                    catalogue.metadataIfInstalled(agents.getLast()).orElse(AgentMetadata.NONE));
            askFurther(askUsual());
            List<String> problems;
            try {
                var plan = FencePlan.parse(agents, options(), List.of(), cluster.nodes(),
                        catalogue::metadataIfInstalled);
                problems = cluster.faults(plan);
                problems = problems.isEmpty() ? check.apply(plan) : problems;
                if (problems.isEmpty()) {
                    return plan;
                }
            } catch (IllegalArgumentException wrong) {
                problems = List.of(wrong.getMessage());
            }
            problems.forEach(problem -> terminal.say("  " + problem));
            terminal.say("Correct what is wrong. Enter keeps an answer, " + NOTHING + " removes it, and Ctrl-D ends.");
        }
    }

    private void askAgents() throws IOException {
        var chosen = askAgent("Fence agent (such as fence_ipmilan; ? lists all; none for no fencing)", agents);
        while (FencePlan.kindOf(chosen.getLast()).onlyListens()) {
            terminal.say(chosen.getLast() + " only waits for a message from a crashed kernel, and cuts nothing off.");
            var next = askAgent("Fence agent for all other failures", List.of()).getLast();
            chosen = next.equals(FencePlan.NO_AGENT) ? List.of(next) : List.of(chosen.getFirst(), next);
        }
        agents = chosen;
    }

    private List<String> askAgent(String question, List<String> earlier) throws IOException {
        while (true) {
            String answer = read(question, String.join(" ", earlier), false);
            if (answer.isEmpty() && !earlier.isEmpty()) {
                return earlier;
            }
            var installed = catalogue.names();
            var words = Stream.of(answer.split("[\\s,]+"))
                    .map(word -> installed.contains("fence_" + word) ? "fence_" + word : word).toList();
            if (answer.equals(FencePlan.NO_AGENT) || installed.containsAll(words) && (words.size() == 1
                    || words.size() == 2 && FencePlan.kindOf(words.getFirst()).onlyListens())) {
                return words;
            }
            terminal.say(Spelling.near(answer, installed).map(hint -> "That agent is not installed; " + hint)
                    .orElse("Name one of the installed agents: " + String.join(" ", installed)));
        }
    }

    /** Returns what it has asked for. */
    private List<Key> askUsual() throws IOException {
        var asked = new ArrayList<Key>();
        // After a change of the agent, some answers fit no more.
        answers.keySet().removeIf(key -> parameters.refusalOf(key.name()).isPresent());
        for (var question : parameters.questions()) {
            terminal.say(parameters.describe(question.name()));
            for (String node : question.perNode() ? cluster.nodes() : List.of("")) {
                asked.add(new Key(node, question.name()));
                askValue(asked.getLast(), question.required());
            }
        }
        return asked;
    }

    private void askValue(Key key, boolean required) throws IOException {
        String question = "  " + key.name() + (key.node().isEmpty() ? "" : " of " + key.node())
                + (required ? "" : " (optional)");
        while (true) {
            String value = read(question, answers.containsKey(key) ? shown(key) : "", parameters.isSecret(key.name()));
            if (value.isEmpty() ? !required || answers.containsKey(key)
                    : store(key, value.equals(NOTHING) ? "" : value)) {
                return;
            } else if (value.isEmpty()) {
                terminal.say(parameters.agent() + " needs " + key.name() + ". Type " + NOTHING + " to go on without.");
            }
        }
    }

    private void askFurther(List<Key> asked) throws IOException {
        terminal.say("Add further parameters as KEY=VALUE or NODE:KEY=VALUE" + OFTEN_NEEDED.stream()
                .filter(parameters.names()::contains).findFirst().map(name -> ", such as " + name + "=1").orElse("")
                + ". ? lists them.");
        terminal.say("KEY alone asks for the value, a secret without echo. KEY= removes one. Enter goes on.");
        while (true) {
            String line = read("  further", answers.keySet().stream().filter(key -> !asked.contains(key))
                    .map(key -> key + "=" + shown(key)).collect(Collectors.joining(" ")), false);
            if (line.isEmpty()) {
                return;
            } else if (line.equals("?")) {
                parameters.names().forEach(name -> terminal.say("    " + parameters.describe(name)));
            } else if (line.equals(NOTHING)) {
                answers.keySet().retainAll(asked);
            } else {
                for (String word : GAP.split(line)) {
                    add(word);
                }
            }
        }
    }

    private void add(String word) throws IOException {
        var parts = FURTHER.matcher(word);
        if (!parts.matches()) {
            terminal.say("That is not KEY=VALUE or NODE:KEY=VALUE.");
            return;
        }
        var key = new Key(Optional.ofNullable(parts.group(1)).orElse(""), parameters.spelling(parts.group(2)));
        var refusal = key.node().isEmpty() || cluster.nodes().contains(key.node()) ? parameters.refusalOf(key.name())
                : Optional.of("The nodes are " + String.join(", ", cluster.nodes()) + ".");
        if (refusal.isPresent()) {
            terminal.say(refusal.get());
        } else if (parts.group(3) == null) {
            terminal.say(parameters.describe(key.name()));
            askValue(key, false);
        } else {
            store(key, parts.group(3).replaceFirst("^\"(.*\\S)\"$", "$1"));
        }
    }

    /** Says why if the value is wrong, and then keeps the earlier one. */
    private boolean store(Key key, String value) {
        if (value.isEmpty()) {
            answers.remove(key);
            return true;
        }
        var refusal = parameters.refusalOf(key.name(), value);
        refusal.ifPresentOrElse(terminal::say, () -> answers.put(key, value));
        return refusal.isEmpty();
    }

    /** If some nodes have their own value, the others get the common one as theirs: it must stand in one place. */
    private List<String> options() {
        var options = new LinkedHashMap<>(answers);
        answers.forEach((key, value) -> {
            if (key.node().isEmpty() && cluster.nodes().stream()
                    .anyMatch(node -> answers.containsKey(new Key(node, key.name())))) {
                options.remove(key);
                cluster.nodes().forEach(node -> options.putIfAbsent(new Key(node, key.name()), value));
            }
        });
        return options.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue()).toList();
    }

    private String shown(Key key) {
        return parameters.isSecret(key.name()) ? Secrets.HIDDEN : answers.get(key);
    }

    private String read(String question, String earlier, boolean secret) throws IOException {
        while (true) {
            String line = terminal.read(question + (earlier.isEmpty() ? "" : " [" + earlier + "]") + ": ", secret)
                    .orElseThrow(() -> new IOException("cancelled. Nothing was changed"));
            line = secret ? line : line.strip();
            if (GarbledArguments.isGarbled(line)) {
                terminal.say("That is not UTF-8; set the terminal to UTF-8 and type it again.");
            } else if (line.chars().anyMatch(Character::isISOControl)) {
                terminal.say("That has a control character, as from an arrow key; type it again.");
            } else {
                return line;
            }
        }
    }
}

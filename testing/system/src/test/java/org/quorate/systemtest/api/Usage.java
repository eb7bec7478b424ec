package org.quorate.systemtest.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.PositionalParamSpec;

/** How a command or a role may be called. A later release may offer more, but must not require more. */
final class Usage {
    /** Stands for any larger number of arguments. */
    private static final int MANY = 9;
    private static final String ROLE = "the role";
    private static final Pattern VARIABLE = Pattern.compile("(?m)^ {6}(\\w+):\n((?: {8}.*\n)*)");
    private static final Pattern DEFAULT = Pattern.compile("(?m)^(\\w+): *(.*(?:\n[ -].*)*)");

    private final Set<String> offered = new TreeSet<>();
    /** What each command, or the role, cannot do without. */
    private final Map<String, Set<String>> required = new TreeMap<>();

    private Usage() {}

    /** The usage of a command and all its sub-commands. Hidden ones count, because other nodes call them. */
    static Usage of(CommandLine command) {
        var usage = new Usage();
        usage.add(command.getCommandName(), command);
        return usage;
    }

    private void add(String name, CommandLine command) {
        var spec = command.getCommandSpec();
        offered.add(name + " exits with " + spec.exitCodeOnInvalidInput() + " for wrong usage");
        offered.add(name + " exits with " + spec.exitCodeOnExecutionException() + " for a failure");
        required.put(name, new TreeSet<>());
        spec.optionsMap().forEach((flag, option) -> {
            offerArguments(name + " " + flag, option.arity().min(), option.arity().max());
            if (option.isMultiValue()) {
                offered.add(name + " " + flag + " can be repeated");
            }
            if (option.required()) {
                required.get(name).add(option.longestName());
            }
        });
        var parameters = spec.positionalParameters();
        offerArguments(name, parameters.stream().mapToInt(one -> one.arity().min()).sum(),
                parameters.stream().anyMatch(PositionalParamSpec::isMultiValue) ? MANY : parameters.size());
        command.getSubcommands().forEach((word, sub) -> add(name + " " + word, sub));
    }

    private void offerArguments(String name, int fewest, int most) {
        IntStream.rangeClosed(fewest, Math.min(most, MANY))
                .forEach(count -> offered.add(name + " takes " + count + " arguments"));
    }

    /** The usage of a role, from the texts of its {@code meta/argument_specs.yml} and {@code defaults/main.yml}. */
    static Usage ofRole(String specs, String defaults) {
        var usage = new Usage();
        usage.required.put(ROLE, new TreeSet<>());
        VARIABLE.matcher(specs).results().forEach(variable -> {
            var lines = variable.group(2).lines().map(String::strip).toList();
            String type = lines.stream().filter(line -> line.startsWith("type:")).findFirst().orElse("type: str");
            Stream.concat(Stream.of(type), lines.stream().filter(line -> line.matches("(elements|no_log):.*")))
                    .forEach(line -> usage.offered.add(variable.group(1) + " has " + line));
            if (lines.contains("required: true")) {
                usage.required.get(ROLE).add(variable.group(1));
            }
        });
        DEFAULT.matcher(defaults).results()
                .forEach(one -> usage.offered.add(one.group(1) + " defaults to " + one.group(2)));
        return usage;
    }

    Set<String> offered() {
        return offered;
    }

    /** One line for each way in which a later usage breaks the callers of this one. */
    List<String> brokenBy(Usage later) {
        var breaks = new ArrayList<String>();
        offered.stream().filter(one -> !later.offered.contains(one)).forEach(one -> breaks.add("no longer: " + one));
        required.forEach((name, before) -> later.required.getOrDefault(name, Set.of()).stream()
                .filter(one -> !before.contains(one)).forEach(one -> breaks.add(name + " now requires " + one)));
        return breaks;
    }
}

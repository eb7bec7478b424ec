package org.quorate.conga.ccs;

import java.io.File;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.conga.cli.Program;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/** The command line of ccs. As in RHEL 6, commands are options, and a unique prefix of a long option is enough. */
final class Syntax {
    private static final List<String> MODIFIERS = List.of("activate", "nodeid=", "votes=", "nounfence", "noenable",
            "nodisable", "usealt", "fingerprint=", "help", "completion");

    private final CommandLine parser;

    /** A name that ends in = takes an argument. */
    Syntax(Collection<String> commands) {
        var spec = CommandSpec.create().name("ccs");
        spec.addOption(OptionSpec.builder("-f", "--file").type(File.class).build());
        spec.addOption(OptionSpec.builder("-h", "--host").type(String.class).build());
        spec.addOption(OptionSpec.builder("-p", "--password").type(String.class).build());
        Stream.of("ignore", "debug", "backup")
                .forEach(name -> spec.addOption(OptionSpec.builder("-" + name.charAt(0), "--" + name).build()));
        Stream.concat(MODIFIERS.stream(), commands.stream()).forEach(name -> spec.addOption(OptionSpec
                .builder("--" + name.replace("=", "")).type(name.endsWith("=") ? String.class : boolean.class)
                .build()));
        spec.addPositional(PositionalParamSpec.builder().index("0..*").arity("0..*").type(String[].class).build());
        parser = new CommandLine(spec).setExpandAtFiles(false).setOverwrittenOptionsAllowed(true)
                .setAbbreviatedOptionsAllowed(true).setAllowOptionsAsOptionParameters(true);
    }

    /** Fills in the options by their long names, and returns the other words. */
    List<String> parse(List<String> arguments, Map<String, String> options) {
        try {
            var parsed = parser.parseArgs(arguments.toArray(String[]::new));
            for (var option : parsed.matchedOptions()) {
                options.put(option.longestName().substring(2), String.valueOf(option.<Object>getValue()));
            }
            return List.of(parsed.matchedPositionalValue(0, new String[0]));
        } catch (ParameterException wrong) {
            throw Program.usage("ccs: " + Program.describe(wrong) + "; try 'ccs --help'");
        }
    }

    String completion() {
        return AutoComplete.bash("ccs", parser);
    }
}

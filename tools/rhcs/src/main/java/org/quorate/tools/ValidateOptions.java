package org.quorate.tools;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.quorate.cli.CommandLine;
import org.quorate.cli.CommandLine.LongOption;

/**
 * The options of {@code ccs_config_validate}.
 *
 * @param action    what to do
 * @param file      the file; the system's own where none is named
 * @param running   whether the configuration in force is meant instead
 * @param newerThan the version that must be exceeded
 * @param verbose   say each step, and notices
 * @param quiet     say nothing of a valid file
 * @param json      say everything as JSON
 */
record ValidateOptions(Action action, Optional<String> file, boolean running, OptionalInt newerThan, boolean verbose,
        boolean quiet, boolean json) {
    static final String HELP = """
            Usage:
              ccs_config_validate [options]

            Prints each problem in a cluster.conf as FILE:LINE:COLUMN: error|warning: what; remedy.
            Errors make the file invalid; warnings do not.

            Options:
              -f, --file <file>   validate this file; default /etc/cluster/cluster.conf
              -l <file>           the same
              -r                  validate the active configuration
              -R <version>        require a config_version greater than this
              -v                  show each step, and notices
              -q                  print nothing if the file is valid
              --json              print the findings as JSON
              -t <file>, -o, -n, -u, -C <loader>   accepted for compatibility, ignored
              -h, -V              print this help, print the version

            Exit status: 0 valid, 1 not well-formed, 3 not valid, 253 no version found, 254 not newer, 255 usage or
            nothing to validate.
            """;

    private static final List<LongOption> LONG_OPTIONS = List.of(new LongOption("file", 'f', true),
            new LongOption("json", 'J', false), new LongOption("help", 'h', false),
            new LongOption("version", 'V', false));

    /** What to do. */
    enum Action {
        /** Print the help. */
        HELP,
        /** Print the version. */
        VERSION,
        /** Validate. */
        VALIDATE
    }

    /**
     * Reads the words of the command line; letters may be joined and their arguments glued, as getopt allows.
     *
     * @throws IllegalArgumentException with what is wrong with them
     */
    static ValidateOptions parse(List<String> words) {
        var line = CommandLine.read("f:l:C:R:t:rvqonuhV", LONG_OPTIONS, words);
        if (!line.words().isEmpty()) {
            throw invalid(line.words().getFirst());
        }
        if (line.mistake().isPresent()) {
            var wrong = line.mistake().get();
            throw wrong.lacksArgument()
                    ? new IllegalArgumentException("option " + wrong.option() + " requires an argument")
                    : wrong.isGarbled() ? new IllegalArgumentException(wrong.getMessage()) : invalid(wrong.option());
        }
        var newerThan = line.value('R').stream().mapToInt(ValidateOptions::number).findFirst();
        exclude("-f", line.has('f'), "-r or -C or -l", line.has('r') || line.has('C') || line.has('l'));
        exclude("-l", line.has('l'), "-r or -f or -C", line.has('r') || line.has('C'));
        exclude("-r", line.has('r'), "-f or -l or -C", line.has('C'));
        var action = line.has('h') ? Action.HELP : line.has('V') ? Action.VERSION : Action.VALIDATE;
        return new ValidateOptions(action, line.value('f').or(() -> line.value('l')), line.has('r'), newerThan,
                line.has('v'), line.has('q'), line.has('J'));
    }

    private static IllegalArgumentException invalid(String option) {
        return new IllegalArgumentException("invalid option " + option + ". Try -h");
    }

    private static int number(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException("option -R requires a version number, not " + text);
        }
        return Integer.parseInt(text);
    }

    private static void exclude(String one, boolean given, String others, boolean also) {
        if (given && also) {
            throw new IllegalArgumentException("invalid options. " + one + " can not be set together with " + others);
        }
    }
}

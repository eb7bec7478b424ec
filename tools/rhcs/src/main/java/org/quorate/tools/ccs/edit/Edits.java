package org.quorate.tools.ccs.edit;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.config.edit.NewElement;
import org.quorate.config.xml.Problem;
import org.quorate.system.Paths;
import org.quorate.tools.service.SettleWait;

/** The commands of {@code ccs_tool} that show and change a cluster.conf. */
public final class Edits {
    /** The letters of {@code --wait} and {@code --timeout}, in the commands that have them. */
    static final char WAIT = 'W';
    static final char TIMEOUT = 'T';

    private static final EditOptions.Known COMMON = new EditOptions.Known("c:o:CFYhv",
            List.of("configfile=c", "outputfile=o", "no_ccs=C", "force_ccs=F", "force=Y", "help=h", "verbose=v"));

    /** Only such commands have it that bring a change into force. */
    private static final char DRY_RUN = 'R';

    private final Paths paths;
    private final PrintStream out;
    private final PrintStream err;
    private final Update update;
    private final Map<String, Edit> edits = new TreeMap<>();

    /** Brings a changed file into force. */
    public interface Update {
        /**
         * Does it.
         *
         * @param file   the changed file
         * @param before what it held before the change
         * @param forced also where it harms the cluster that runs
         */
        Outcome run(Path file, byte[] before, boolean forced);

        /** Says what it would do, and changes nothing; the answer is the exit status. */
        int dryRun(Path file, byte[] changed);

        /** Waits until the services have followed a change; the answer is the exit status. */
        int settle(SettleWait wait);

        /** Whether a file is what is in force, or will be when the cluster is started. */
        boolean isInForce(byte[] file);

        /** What a file should hold whose change was not made: that of before, or what came into force meanwhile. */
        byte[] withoutChange(byte[] before);
    }

    /** What became of a changed file. */
    public enum Outcome {
        /** All members have it in force. */
        IN_FORCE,
        /** No ccsd runs here: it counts when the cluster is started. */
        AT_START,
        /** It is not in force: there is no quorum, a node cannot write it, or the like. */
        REFUSED,
        /** It would harm the cluster that runs. */
        UNSAFE
    }

    /** When a changed file comes into force. */
    private enum Force {
        /** By a later update. */
        LATER,
        /** At once; the file stays changed where that fails for another reason than its content. */
        AT_ONCE,
        /** At once, or the file is left as it was. */
        AT_ONCE_OR_NOT
    }

    /** One command. */
    interface Command {
        void run(ConfFile file, EditOptions options) throws Refusal;
    }

    /**
     * How a command is called and what it does to the file.
     *
     * @param usage   what follows its name
     * @param more    lines that explain it
     * @param words   least number of words
     * @param options the ones it has besides the usual
     * @param writes  whether it changes the file
     * @param force   when a changed file of the running cluster comes into force
     * @param command does it
     */
    record Edit(String usage, String more, int words, EditOptions.Known options, boolean writes, Force force,
            Command command) {
        static final EditOptions.Known NONE = new EditOptions.Known("", List.of());

        static Edit shows(Command command) {
            return new Edit("[-v] [-c <file>]", "", 0, NONE, false, Force.LATER, command);
        }

        static Edit changes(String usage, int words, Command command) {
            return new Edit(usage, "", words, NONE, true, Force.LATER, command);
        }

        Edit with(String letters, String... names) {
            return new Edit(usage, more, words, new EditOptions.Known(letters, List.of(names)), writes, force, command);
        }

        /** With lines that explain it in its help. */
        Edit explained(String lines) {
            return new Edit(usage, below(lines), words, options, writes, force, command);
        }

        /** A change of nodes or fence devices, which RHEL 4 and 5 brought into force themselves. */
        Edit andUpdates() {
            return new Edit(usage, more, words, options, writes, Force.AT_ONCE, command);
        }

        /** A change that is in force afterwards, or not made. */
        Edit andUpdatesOrNot() {
            return new Edit(usage, more, words, options, writes, Force.AT_ONCE_OR_NOT, command);
        }

        private boolean updates() {
            return force != Force.LATER;
        }
    }

    /**
     * The commands.
     *
     * @param update brings the file of this system into force
     */
    public Edits(Paths paths, PrintStream out, PrintStream err, Update update) {
        this.paths = paths;
        this.out = out;
        this.err = err;
        this.update = update;
        NodeEdits.add(edits, out, err);
        FenceEdits.add(edits, out);
        ResourceEdits.add(edits, out);
        ServiceEdits.add(edits, out);
        AttributeEdits.add(edits);
    }

    /** Whether this is one of them. */
    public boolean knows(String command) {
        return edits.containsKey(command) || command.equals("create");
    }

    /** Runs one; the answer is its exit status. */
    public int run(String name, List<String> arguments) {
        try {
            if (name.equals("create")) {
                return Creation.run(arguments, paths, out);
            }
            return run(name, edits.get(name), arguments);
        } catch (Refusal refused) {
            err.println(refused.line());
            return 1;
        }
    }

    private int run(String name, Edit edit, List<String> arguments) throws Refusal {
        List<String> names = Stream.of(edit.options().names(), COMMON.names(),
                edit.updates() ? List.of("dry-run=" + DRY_RUN) : List.<String>of()).flatMap(List::stream).toList();
        // A letter of the command's own wins over a usual one.
        String usual = COMMON.letters();
        for (char letter : edit.options().letters().replace(":", "").toCharArray()) {
            usual = usual.replaceFirst(letter + ":?", "");
        }
        EditOptions.Known known = new EditOptions.Known(edit.options().letters() + usual, names);
        EditOptions options;
        try {
            options = EditOptions.parse(known, arguments);
        } catch (Refusal wrong) {
            err.println(wrong.line());
            err.println(usage(name, edit));
            return 1;
        }
        if (options.has('h')) {
            err.println(usage(name, edit));
            return 0;
        }
        if (options.words().size() < edit.words()) {
            err.println(usage(name, edit));
            return 1;
        }
        String input = options.text('c', paths.clusterConf().toString());
        ConfFile file = ConfFile.read(input);
        edit.command().run(file, options);
        return edit.writes() ? write(edit, file, input, options) : 0;
    }

    private static Optional<SettleWait> waitOf(EditOptions options, boolean updates) throws Refusal {
        if (options.has(WAIT) && (!updates || options.has(DRY_RUN))) {
            throw Refusal.of("'--wait' is for a change of the running cluster; leave out -C, -c, -o and --dry-run");
        }
        try {
            return SettleWait.of(options.has(WAIT), Optional.ofNullable(options.values().get(TIMEOUT)));
        } catch (IllegalArgumentException wrong) {
            throw Refusal.of(wrong.getMessage());
        }
    }

    private int write(Edit edit, ConfFile file, String input, EditOptions options) throws Refusal {
        String output = options.text('o', input);
        boolean live = output.equals(input) && output.equals(paths.clusterConf().toString());
        boolean updates = edit.updates() && !output.equals("-") && (live && !options.has('C') || options.has('F'));
        var wait = waitOf(options, updates);
        int status = write(edit, file, input, options, updates);
        return status != 0 ? status : wait.map(update::settle).orElse(0);
    }

    private int write(Edit edit, ConfFile file, String input, EditOptions options, boolean updates) throws Refusal {
        String output = options.text('o', input);
        boolean whole = edit.force() == Force.AT_ONCE_OR_NOT;
        if (whole && output.equals(input) && !file.isChanged() && (!updates || update.isInForce(file.original()))) {
            out.println(input + " already has this setting; nothing was changed");
            return 0;
        }
        List<Problem> found = List.of();
        if (whole) {
            found = new Consequences(file.original(), file.changed()).judgeAll(paths, !updates, options.has('Y'));
        } else {
            new Consequences(file.original(), file.changed()).judge();
        }
        if (options.has(DRY_RUN)) {
            return update.dryRun(Path.of(output), file.next());
        }
        file.save(output, out);
        if (updates) {
            out.println("running ccs_tool update...");
            Outcome outcome = update.run(Path.of(output), file.original(), options.has('Y'));
            if (outcome == Outcome.UNSAFE || whole && outcome == Outcome.REFUSED) {
                ConfFile.restore(output, update.withoutChange(file.original()));
                return 1;
            }
            if (outcome == Outcome.IN_FORCE) {
                return 0;
            }
        }
        // What an update says of a file by itself.
        found.forEach(problem -> err.println(problem.line(output)));
        return 0;
    }

    private static String usage(String name, Edit edit) {
        String files = """
                  -c, --configfile <file>   the file to change; default /etc/cluster/cluster.conf
                  -o, --outputfile <file>   the output file; default the same file, - for standard output""";
        String force = """
                  -C, --no_ccs              change the file only; run ccs_tool update afterwards
                      --dry-run             show the effect without changing anything
                      --force               allow changes that could harm the running cluster""";
        return "Usage: ccs_tool " + name + " " + edit.usage() + edit.more()
                + (edit.writes() ? below(files) : "")
                + (edit.updates() ? below(force) : "");
    }

    /** Moved in, each line on one of its own. */
    private static String below(String lines) {
        return "\n" + lines.indent(2).stripTrailing();
    }

    /** {@code <type ref="name"/>}. */
    static NewElement reference(String type, String name) {
        return NewElement.of(type).with("ref", name);
    }
}

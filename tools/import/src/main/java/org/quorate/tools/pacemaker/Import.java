package org.quorate.tools.pacemaker;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.agents.OcfFolder;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.prediction.Forecast;
import org.quorate.prediction.Question;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Corosync;
import org.quorate.tools.pacemaker.cib.Unreadable;
import org.quorate.tools.pacemaker.output.Note;
import org.quorate.tools.pacemaker.output.Origin.Input;

/** The command {@code ccs_tool import}. */
public final class Import {
    private static final String USAGE = "ccs_tool import cib.xml [corosync.conf]";
    private static final String HELP = "Usage: " + USAGE + "\n\n" + """
            Prints a cluster.conf for a Pacemaker cluster, and changes nothing.
            cib.xml is the output of 'cibadmin -Q' or 'pcs cluster cib'; - reads standard input.
            If Pacemaker runs on cman, as on RHEL 6, give its cluster.conf in place of corosync.conf.
            What is approximated, ignored or left out is listed on standard error and in comments.
            Standard error ends with what happens when each node fails.

            Exit status: 0 success; 1 a resource or mandatory constraint is left out, a service would stay down
            where Pacemaker runs it, or a file cannot be read.
            """;
    private static final int LARGEST_COROSYNC_CONF = 1 << 20;

    private final OcfFolder agents;
    private final AgentCatalogue fenceAgents;
    private final Predictor predictor;
    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;

    /** The source of predictions, which runs the cores of the daemons. */
    @FunctionalInterface
    public interface Predictor {
        /** The answer; the exception says in one line why there is none. */
        Forecast ask(Question question) throws IOException;
    }

    /** The agents are asked for their metadata, as the validator does. */
    public Import(OcfFolder agents, AgentCatalogue fenceAgents, Predictor predictor, InputStream in, PrintStream out,
            PrintStream err) {
        this.agents = agents;
        this.fenceAgents = fenceAgents;
        this.predictor = predictor;
        this.in = in;
        this.out = out;
        this.err = err;
    }

    /** Runs it, and returns the exit status. */
    public int run(List<String> arguments) {
        if (arguments.contains("-h") || arguments.contains("--help")) {
            out.print(HELP);
            return 0;
        }
        if (arguments.isEmpty() || arguments.size() > 2 || arguments.equals(List.of("-", "-"))
                || arguments.stream().anyMatch(word -> word.startsWith("-") && word.length() > 1)) {
            return fail("usage: " + USAGE + "; one of the files may be - for standard input");
        }
        try {
            Element configuration = Cib.configuration(read(arguments.getFirst(), Input.CIB, ClusterFile.LARGEST));
            Corosync corosync = arguments.size() == 1 ? Corosync.NONE
                    : Corosync.parse(read(arguments.getLast(), Input.COROSYNC, LARGEST_COROSYNC_CONF));
            return print(Conversion.of(configuration, corosync, agents, fenceAgents), arguments);
        } catch (Unreadable unreadable) {
            return fail(unreadable.line(name(unreadable.input(), arguments)));
        }
    }

    private byte[] read(String file, Input input, int limit) {
        try (InputStream stream = file.equals("-") ? in : Files.newInputStream(Path.of(file))) {
            byte[] bytes = stream.readNBytes(limit + 1);
            if (bytes.length > limit) {
                throw new Unreadable(input, 0, "over the size limit of " + (limit >> 20) + " MiB"
                        + (input == Input.CIB ? "; " + Cib.SMALLER : ""));
            }
            return bytes;
        } catch (IOException failed) {
            throw new Unreadable(input, 0, "cannot read: " + Errno.inWords(failed));
        } catch (InvalidPathException invalid) {
            throw new Unreadable(input, 0, "cannot read: " + invalid.getReason());
        }
    }

    private int print(Conversion conversion, List<String> arguments) {
        var lines = new StringBuilder();
        for (Note note : conversion.notes()) {
            lines.append(Note.printable(name(note.origin().input(), arguments))).append(':')
                    .append(note.origin().at().line()).append(": ").append(note.line()).append('\n');
        }
        // The file is UTF-8 whatever the locale says.
        out.writeBytes(conversion.printout().bytes());
        if (out.checkError()) {
            return fail("cannot write to standard output");
        }
        err.print(lines);
        boolean loses = conversion.failovers().print(conversion.printout().bytes(), predictor,
                line -> err.println(Note.printable(line)));
        return conversion.isComplete() && !loses ? 0 : 1;
    }

    private static String name(Input input, List<String> arguments) {
        String file = input == Input.CIB ? arguments.getFirst() : arguments.getLast();
        return file.equals("-") ? "(standard input)" : file;
    }

    private int fail(String message) {
        err.println("ccs_tool: " + Note.printable(message));
        return 1;
    }
}

package org.quorate.tools;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.OcfFolder;
import org.quorate.cli.GarbledArguments;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.prediction.PredictorProcess;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.quorate.system.Version;
import org.quorate.tools.ccs.Rekey;
import org.quorate.tools.ccs.Updates;
import org.quorate.tools.ccs.VersionCommands;
import org.quorate.tools.ccs.edit.Edits;
import org.quorate.tools.ccs.query.Queries;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.cli.Program;
import org.quorate.tools.pacemaker.Import;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.ClusterKeyException;

/** {@code ccs_tool}: changes cluster.conf, brings it into force, makes the cluster key, shows versions. ccs_tool(8). */
public final class CcsTool {
    private static final String HELP = """
            Usage:
              ccs_tool [-h | -V | -verbose] <command> [command options]

            Commands:
              help                 print this help
              update <xml file>    activate a newer configuration on all members or none;
                                   --dry-run only shows what would change and who would accept it,
                                   --force allows changes that could harm the running cluster
              rollback <version>   activate an earlier configuration under a new version number;
                                   --dry-run and --force as above
              status               show each node's on-disk, active and agreed version
              history [-d]         list this node's configurations with time and author; -d adds diffs
              diff <a> [<b>]       compare configurations: a version number, active, disk or a file
              genkey [file]        create the cluster key; default /etc/cluster/authkey
              rekey                replace the cluster key on all members while services run
              query [-n] <xpath>...  print values of the active configuration, or of the file without ccsd
              import <cib.xml> [<corosync.conf>]
                                   print a cluster.conf for a Pacemaker cluster, and list the differences

            Commands that list or edit a file, preserving its layout (-h shows their options):
              create               write a skeleton file
              set, unset           change or remove one attribute, selected by XPath
              maintenance          on: move services off a node and keep it empty; off: allow them again
              lsnode, addnode, delnode, addnodeids
              lsfence, addfence, delfence
              lsservice, addservice, delservice
              lsfdomains, addfdomain, delfdomain
              lsscript, addscript, delscript
              lsip, addip, delip
              lsfs, addfs, delfs

            Exit status: 0 success, 1 any failure.
            """;

    private final Paths paths;
    private final PrintStream out;
    private final PrintStream err;
    private final Updates updates;
    private final VersionCommands records;

    CcsTool(Paths paths, PrintStream out, PrintStream err) {
        this.paths = paths;
        this.out = out;
        this.err = err;
        this.updates = new Updates(paths, out, err);
        this.records = new VersionCommands(paths, out, err);
    }

    /** Runs it. */
    public static void main(String[] args) {
        Program.exit(new CcsTool(Paths.ofSystem(), System.out, System.err).run(List.of(args)));
    }

    int run(List<String> words) {
        var garbled = GarbledArguments.refusal(words);
        if (garbled.isPresent()) {
            return fail("ccs_tool: " + garbled.get());
        }
        boolean verbose = !words.isEmpty() && words.getFirst().equals("-verbose");
        var rest = verbose ? words.subList(1, words.size()) : words;
        String command = rest.isEmpty() ? "help" : rest.getFirst();
        var arguments = rest.isEmpty() ? rest : rest.subList(1, rest.size());
        return switch (command) {
            case "help", "-h", "--help" -> {
                out.print(HELP);
                yield 0;
            }
            case "-V" -> {
                out.println("ccs_tool " + Version.NUMBER);
                yield 0;
            }
            case "update" -> updates.update(arguments, verbose);
            case "upgrade" -> fail("The specified device does not contain a CCS archive.\n\n"
                    + "Failed to upgrade CCS configuration information.");
            case "rollback" -> updates.rollback(arguments);
            case "status" -> records.status();
            case "history" -> records.history(arguments);
            case "diff" -> records.diff(arguments);
            case "genkey" -> generateKey(arguments.isEmpty() ? paths.authKey() : Path.of(arguments.getFirst()));
            case "rekey" -> new Rekey(paths, out, err).run(arguments);
            case "query" -> Queries.run(paths, arguments, out, err);
            case "import" -> new Import(OcfFolder.of(paths), AgentCatalogue.of(paths),
                    new PredictorProcess(paths, Duration.ZERO)::ask, System.in, out, err).run(arguments);
            default -> edit(command, arguments);
        };
    }

    private int edit(String command, List<String> arguments) {
        var edits = new Edits(paths, out, err, updates);
        return edits.knows(command) ? edits.run(command, arguments)
                : fail("Unknown command, " + command + ".\nTry 'ccs_tool help' for help.");
    }

    private int generateKey(Path file) {
        try {
            if (Files.exists(file)) {
                throw new FileAlreadyExistsException(file.toString());
            }
            Files.createDirectories(file.toAbsolutePath().getParent());
            var key = ClusterKey.generate();
            AtomicFile.write(file, key, 0400);
            Arrays.fill(key, (byte) 0);
            out.println(file + " created; copy it to the same path on every other node");
            return 0;
        } catch (FileAlreadyExistsException there) {
            return fail(faultOf(file).orElse(file
                    + " exists; to replace the key on all nodes, run 'ccs_tool rekey'"));
        } catch (IOException failed) {
            return fail("Unable to write " + file + ": " + Errno.inWords(failed));
        }
    }

    /** What the daemons would say of a key that is there. */
    private static Optional<String> faultOf(Path key) {
        try {
            ClusterKey.read(key);
            return ClusterKey.exposure(key);
        } catch (ClusterKeyException unusable) {
            return Optional.of(unusable.getMessage());
        }
    }

    private int fail(String message) {
        err.println(message);
        return 1;
    }
}

package org.quorate.tools.ccs;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.quorate.agents.FileFindings;
import org.quorate.change.ClusterChange;
import org.quorate.config.ClusterConfig;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Problem;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.system.Paths;
import org.quorate.tools.ccs.edit.Edits;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.service.BusyServices;
import org.quorate.tools.service.SettleWait;
import org.quorate.wire.RefusedException;

/** {@code ccs_tool update} and {@code rollback}: bring a configuration into force on all members or on none. */
public final class Updates implements Edits.Update {
    private static final int SUCCESS = 0;
    private static final int FAILURE = 1;
    private static final String DRY_RUN = "--dry-run";
    private static final String FORCE = "--force";

    private final Paths paths;
    private final PrintStream out;
    private final PrintStream err;
    /** Whether the last update was refused for what it would do to the cluster that runs. */
    private boolean unsafe;

    /** Prints there. */
    public Updates(Paths paths, PrintStream out, PrintStream err) {
        this.paths = paths;
        this.out = out;
        this.err = err;
    }

    private static List<String> words(List<String> arguments) {
        return arguments.stream().filter(word -> !word.equals(DRY_RUN) && !word.equals(FORCE)).toList();
    }

    /** Brings a file into force after a command has changed it. */
    @Override
    public Edits.Outcome run(Path file, byte[] before, boolean forced) {
        int version;
        boolean edited;
        try (var client = CcsClient.connect(paths, "ccs_tool")) {
            var current = client.document();
            version = current.version();
            edited = !Arrays.equals(current.document(), before);
        } catch (IOException missing) {
            out.println(file + " was changed; ccsd is not running on this node, so the change takes effect when the "
                    + "cluster starts");
            return Edits.Outcome.AT_START;
        }
        unsafe = false;
        int status = update(forced ? List.of(FORCE, file.toString()) : List.of(file.toString()), false);
        if (status == SUCCESS && edited) {
            err.println("The file also had earlier changes that were not yet in force; 'ccs_tool diff " + version
                    + "' shows them all.");
        }
        return unsafe ? Edits.Outcome.UNSAFE : status == SUCCESS ? Edits.Outcome.IN_FORCE : Edits.Outcome.REFUSED;
    }

    @Override
    public int dryRun(Path file, byte[] changed) {
        return update(changed, file, false, true, false);
    }

    @Override
    public int settle(SettleWait wait) {
        return wait.run(paths, "ccs_tool", out, err);
    }

    @Override
    public boolean isInForce(byte[] file) {
        try (var client = CcsClient.connect(paths, "ccs_tool")) {
            return Arrays.equals(client.document().document(), file);
        } catch (IOException missing) {
            return true;
        }
    }

    @Override
    public byte[] withoutChange(byte[] before) {
        try (var client = CcsClient.connect(paths, "ccs_tool")) {
            var current = client.document();
            int version = ClusterConfig.read(before).config().map(ClusterConfig::version).orElse(0);
            return current.version() > version ? current.document() : before;
        } catch (IOException missing) {
            return before;
        }
    }

    /**
     * {@code update [--dry-run] [--force] FILE}.
     *
     * @param verbose whether each member is named
     */
    public int update(List<String> arguments, boolean verbose) {
        var words = words(arguments);
        if (words.isEmpty()) {
            return fail("Too few arguments.\nTry 'ccs_tool help' for help.");
        }
        if (words.getFirst().startsWith("-")) {
            return fail("Unknown option, " + words.getFirst() + ".\nTry 'ccs_tool help' for help.");
        }
        boolean dryRun = arguments.contains(DRY_RUN);
        int status = update(Path.of(words.getFirst()), verbose, dryRun, arguments.contains(FORCE));
        if (status != SUCCESS && !dryRun) {
            err.println("\nFailed to update config file.");
        }
        return status;
    }

    private int update(Path file, boolean verbose, boolean dryRun, boolean forced) {
        byte[] bytes;
        try {
            bytes = ClusterFile.bytes(file);
        } catch (IOException unreadable) {
            IOException why = unreadable.getCause() instanceof IOException cause ? cause : unreadable;
            return fail("Unable to parse " + file.toAbsolutePath() + ": " + Errno.inWords(why));
        }
        return update(bytes, file, verbose, dryRun, forced);
    }

    private int update(byte[] bytes, Path file, boolean verbose, boolean dryRun, boolean forced) {
        var validation = FileFindings.ofUpdate(ClusterFile.parse(bytes), paths, AgentCatalogue.of(paths));
        validation.problems().stream().filter(problem -> problem.severity() != Problem.Severity.NOTICE)
                .forEach(problem -> (dryRun ? out : err).println(problem.line(file.toString())));
        if (validation.config().isEmpty()) {
            return fail("Unable to parse " + file.toAbsolutePath());
        }
        FileFindings.advice(validation.config().get()).forEach(err::println);
        return withDaemon(client -> {
            var current = client.document();
            int proposed = validation.config().get().version();
            if (proposed <= current.version()) {
                err.println("Proposed updated config file does not have greater version number.\n"
                        + "  Current config_version :: " + current.version() + "\n"
                        + "  Proposed config_version:: " + proposed);
                if (proposed == current.version() && !Arrays.equals(current.document(), bytes)) {
                    err.println(otherContent(client, current.version(), file));
                }
                return FAILURE;
            }
            return dryRun ? new DryRun(paths, out).run(client, current, bytes)
                    : bringIntoForce(client, current, bytes, verbose, new How("update", forced));
        });
    }

    /** Two administrators have raised the same number. */
    private static String otherContent(CcsClient client, int version, Path file) throws IOException {
        var whose = client.history().stream().filter(one -> one.version() == version).reduce((_, later) -> later)
                .map(HistoryText::origin).orElse("");
        return "Version " + version + " is in force with different content" + (whose.isEmpty() ? "" : ", " + whose)
                + ".\n'ccs_tool diff active " + file + "' shows the differences; give this file config_version "
                + (version + 1) + ".";
    }

    /** {@code rollback [--dry-run] N}: the configuration of version N under a new, higher number. */
    public int rollback(List<String> arguments) {
        var words = words(arguments);
        if (words.isEmpty()) {
            return fail("Too few arguments.\nTry 'ccs_tool help' for help.");
        }
        if (!words.getFirst().matches("[0-9]{1,9}")) {
            return fail(words.getFirst() + " is not a version number.\n'ccs_tool history' lists the versions.");
        }
        return withDaemon(client -> {
            var current = client.document();
            var wanted = client.version(words.getFirst());
            if (wanted.version() == current.version()) {
                return fail("Version " + wanted.version() + " is in force.");
            }
            var edit = ClusterEdit.of(wanted.document())
                    .orElseThrow(() -> new IOException("version " + wanted.version() + " is damaged"));
            edit.set(edit.root(), "config_version", Integer.toString(current.version() + 1));
            var bytes = edit.bytes();
            return arguments.contains(DRY_RUN) ? new DryRun(paths, out).run(client, current, bytes)
                    : bringIntoForce(client, current, bytes, false,
                            new How("rollback to version " + wanted.version(), arguments.contains(FORCE)));
        });
    }

    private record How(String name, boolean forced) {}

    private int bringIntoForce(CcsClient client, CcsReply.Document current, byte[] bytes, boolean verbose, How how)
            throws IOException, RefusedException {
        var busy = BusyServices.beforeUpdate(paths, "ccs_tool", err);
        var effect = UpdateEffect.beforeUpdate(paths, current.document(), bytes);
        if (how.forced() || effect.dangers().isEmpty()) {
            effect.warnings().forEach(err::println);
        }
        var updated = client.update(new CcsRequest.Update(bytes, Login.ofCaller(), how.name(), how.forced()));
        effect.notices().forEach(err::println);
        busy.forEach(err::println);
        updated.lacks().forEach(line -> err.println("Warning: " + line));
        if (verbose) {
            updated.nodes().forEach(node -> out.println("Processing node: " + node));
        }
        out.println("Config file updated from version " + updated.from() + " to " + updated.to());
        updated.troubles().forEach(trouble ->
                err.println("Warning: version " + updated.to() + " is in force but not on the disk of " + trouble));
        tellCman(updated);
        out.println("\nUpdate complete.");
        return SUCCESS;
    }

    /** As RHEL 5 did; cman hears of it from ccsd too, but who asks cman next shall find the new version. */
    private void tellCman(CcsReply.Updated updated) {
        try {
            CmanVersion.tell(paths, updated.to());
        } catch (RefusedException refused) {
            err.println("Failed to tell cman of new version number: " + refused.getMessage());
        } catch (IOException gone) {
            err.println("Failed to tell cman of new version number: " + Errno.inWords(gone));
        }
    }

    private interface Conversation {
        int with(CcsClient client) throws IOException, RefusedException;
    }

    private int withDaemon(Conversation conversation) {
        try (var client = CcsClient.connect(paths, "ccs_tool")) {
            return answer(conversation, client);
        } catch (IOException missing) {
            return fail("Unable to connect to the CCS daemon: " + Errno.inWords(missing));
        }
    }

    private int answer(Conversation conversation, CcsClient client) {
        try {
            return conversation.with(client);
        } catch (RefusedException refused) {
            unsafe = refused.refused().code().equals(ClusterChange.UNSAFE);
            var remedy = unsafe ? "\nNothing was changed; use --force to apply it anyway."
                    : RunningCluster.remedy(paths, refused.refused());
            return fail(refused.getMessage() + remedy);
        } catch (IOException gone) {
            return fail("No answer from the CCS daemon: " + Errno.inWords(gone));
        }
    }

    private int fail(String message) {
        err.println(message);
        return FAILURE;
    }
}

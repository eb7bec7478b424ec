package org.quorate.tools.admin.config;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.ConfigChange;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.cli.Table;

/** One {@code quorate config edit}: a copy is edited until it is applied, or the user gives up. */
record EditSession(ActiveConfig active, ChangeOptions options) {
    private static final int NEEDS_FORCE = 4;

    /** Returns the exit status. */
    int run() throws IOException, InterruptedException {
        byte[] original = CopyMark.add(active.draft().bytes(), active.config().version());
        // Only its owner can read a temporary file.
        Path copy = Files.write(Files.createTempFile("cluster-", ".conf"), original);
        try {
            return editUntilAccepted(copy);
        } finally {
            if (Files.exists(copy) && !Arrays.equals(Files.readAllBytes(copy), original)) {
                options.progress().println("Your edit is in " + copy + "; 'quorate config apply' takes that file.");
            } else {
                Files.deleteIfExists(copy);
            }
        }
    }

    private int editUntilAccepted(Path copy) throws IOException, InterruptedException {
        while (true) {
            runEditor(copy);
            try {
                int status = options.run(_ -> plan(copy));
                if (status != NEEDS_FORCE || !wantsToEditAgain("")) {
                    return status;
                }
            } catch (WrongInput mistake) {
                if (!wantsToEditAgain(Table.printable(mistake.getMessage()) + "\n")) {
                    throw mistake;
                }
            }
        }
    }

    private PlannedChange plan(Path copy) throws IOException {
        var template = Template.read(copy.toString());
        template.requireRealValues(active.config());
        requireVersion(ActiveConfig.read(active.paths()), active.config().version());
        return new ConfigChange(active, template.draft(), "quorate config edit", Optional.of(template.name()))
                .plan().then(new PlannedChange(Effect.NONE, false, false, _ -> Files.delete(copy)));
    }

    /** Fails unless the version that was edited is still the active one. */
    static void requireVersion(ActiveConfig now, int edited) throws IOException {
        if (now.config().version() != edited) {
            throw new IOException("somebody has applied version " + now.config().version() + " meanwhile;"
                    + " 'quorate config diff " + edited + "' shows what your copy lacks");
        }
    }

    /** Without a terminal the editor is a script, which would repeat its mistake. */
    private static boolean wantsToEditAgain(String reason) {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal)
                .map(terminal -> terminal.readLine("%sEdit again? [Y/n] ", reason))
                .filter(answer -> answer.strip().matches("(?i)|y|yes")).isPresent();
    }

    /** The variable may hold options, so the shell reads it, as it does for git and sudoedit. */
    private static void runEditor(Path file) throws IOException, InterruptedException {
        int status = new ProcessBuilder("sh", "-c", "eval \"${VISUAL:-${EDITOR:-vi}}\" '\"$0\"'", file.toString())
                .inheritIO().start().waitFor();
        if (status != 0) {
            throw new IOException("the editor has exited with " + status + ", so nothing was changed; EDITOR names it");
        }
    }
}

package org.quorate.tools.admin;

import java.io.PrintStream;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.quorate.system.Paths;
import org.quorate.tools.admin.status.StatusScreen;
import org.quorate.tools.cli.Program;

/**
 * The entry of {@code quorate}. It names no class of picocli, so that it fits into the start-up cache, and a plain
 * {@code quorate status} opens no jar.
 */
public final class QuorateMain {
    private QuorateMain() {}

    /** Runs it. */
    public static void main(String[] args) {
        var words = List.of(args);
        var shown = plainStatus(words, System.out);
        if (shown.isPresent()) {
            Program.exit(shown.getAsInt());
        }
        System.exit(Quorate.run(words));
    }

    /** Shows the status and returns the exit status, if the words ask for that and need no parser. */
    public static OptionalInt plainStatus(List<String> words, PrintStream out) {
        if (words.indexOf("status") != 0 || !Set.of("--json", "--all").containsAll(words.subList(1, words.size()))) {
            return OptionalInt.empty();
        }
        var screen = StatusScreen.read(Paths.ofSystem(), words.contains("--all"));
        out.print(words.contains("--json") ? screen.json() : screen.text());
        return OptionalInt.of(screen.exitStatus());
    }
}

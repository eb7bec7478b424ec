package org.quorate.tools.admin;

import java.util.List;
import org.quorate.tools.admin.status.PlainStatus;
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
        var shown = PlainStatus.run(words, System.out);
        if (shown.isPresent()) {
            Program.exit(shown.getAsInt());
        }
        System.exit(Quorate.run(words));
    }
}

package org.quorate.tools.admin;

import java.util.List;
import org.quorate.tools.admin.status.PlainStatus;
import org.quorate.tools.cli.Program;

/** The entry of {@code quorate}. A plain {@code quorate status} gets by without the parser. */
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

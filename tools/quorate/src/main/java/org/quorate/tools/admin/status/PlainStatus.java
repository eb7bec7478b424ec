package org.quorate.tools.admin.status;

import java.io.PrintStream;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.quorate.system.Paths;

/** {@code quorate status} without picocli, for the command lines that need no parser. */
public final class PlainStatus {
    private PlainStatus() {}

    /** Shows the status and returns the exit status, if the words are such a command line. */
    public static OptionalInt run(List<String> words, PrintStream out) {
        if (words.indexOf("status") != 0
                || !Set.of("--json", "--all", "--full").containsAll(words.subList(1, words.size()))) {
            return OptionalInt.empty();
        }
        var snapshot = Snapshot.read(Paths.ofSystem(), words.contains("--all"), words.contains("--full"));
        out.print(words.contains("--json") ? snapshot.json() : snapshot.text());
        return OptionalInt.of(snapshot.exitStatus());
    }
}

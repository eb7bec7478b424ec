package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A file with a password, as people save it: its first line that is neither blank nor a comment. */
public final class PasswordFile {
    private PasswordFile() {}

    /**
     * Reads the password as a {@link SavedValue}; empty if all lines are blank.
     *
     * @param warnings gets a line, without the password, wherever the file could be read in another way
     * @throws IOException with one line that names the file and the cause
     */
    public static String read(Path file, Consumer<String> warnings) throws IOException {
        return read(file, "a password", warnings);
    }

    /** The same for another secret; {@code what} names it in a message. */
    static String read(Path file, String what, Consumer<String> warnings) throws IOException {
        List<String> lines = SavedText.lines(file, what);
        var filled = IntStream.range(0, lines.size()).filter(at -> !SavedValue.trimmed(lines.get(at)).isEmpty())
                .boxed().toList();
        if (filled.isEmpty()) {
            return "";
        }
        // A password may begin with #, so only a # that stands alone begins a comment.
        var candidates = filled.stream().filter(at -> !SavedValue.trimmed(lines.get(at)).matches("#+(\\s.*)?"))
                .toList();
        int chosen = (candidates.isEmpty() ? filled : candidates).getFirst();
        String place = file + ":" + (chosen + 1) + ": ";
        if (chosen != filled.getFirst() || candidates.size() > 1) {
            warnings.accept(place + "this line is taken for the password, and the others are ignored");
        }
        if (lines.get(chosen).matches("(?i)\\s*passw(or)?d\\s*[=:].*")) {
            warnings.accept(place + "the whole line is taken for the password; leave out the name before it");
        }
        var value = SavedValue.of(lines.get(chosen));
        value.doubt().ifPresent(doubt -> warnings.accept(place + doubt.words()));
        return value.text();
    }
}

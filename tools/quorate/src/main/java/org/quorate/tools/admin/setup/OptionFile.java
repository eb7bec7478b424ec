package org.quorate.tools.admin.setup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.cli.SavedText;
import org.quorate.cli.SavedValue;
import org.quorate.config.Secrets;
import org.quorate.fencing.OldSpellings;

/** A file with a fence option on each line, as people save it. */
final class OptionFile {
    /** Their values have no spaces, so what follows one is surely a comment. */
    private static final Set<String> ONE_WORD = Set.of("ip", "ipport", "username");

    private OptionFile() {}

    /**
     * The options, as {@link FencePlan#parse} takes them.
     *
     * @param verbatim whether a program has written the file, so that all that follows an equals sign is the value
     * @param warnings gets a line, without the value, wherever the file could be read in another way
     * @throws IOException with one line that names the place and the cause
     */
    static List<String> read(Path file, boolean verbatim, Consumer<String> warnings) throws IOException {
        var lines = SavedText.lines(file, "fence options");
        var options = new ArrayList<String>();
        for (int at = 0; at < lines.size(); at++) {
            String place = file + ":" + (at + 1) + ": ";
            if (SavedValue.trimmed(lines.get(at)).matches("([#;].*)?")) {
                continue;
            }
            String[] sides = lines.get(at).split("=", 2);
            String key = SavedValue.trimmed(sides[0]).replaceAll("\\s*([/:])\\s*", "$1");
            if (sides.length < 2 || !FencePlan.isOption(key + "=")) {
                throw new IOException(place + "the line is not [DEVICE/][NODE:]KEY=VALUE; begin a comment with #");
            }
            String option = key + "=" + (verbatim ? sides[1] : value(key.replaceAll(".*[/:]", ""),
                    sides[0].matches(".*" + SavedValue.BLANK) ? sides[1].stripLeading() : sides[1],
                    doubt -> warnings.accept(place + doubt)));
            if (!FencePlan.isOption(option)) {
                throw new IOException(place + "the value has a tab or another control character; remove it");
            }
            options.add(option);
        }
        return options;
    }

    private static String value(String key, String written, Consumer<String> warnings) {
        var value = SavedValue.of(written);
        boolean secret = Secrets.isSecret(key);
        boolean oneWord = ONE_WORD.contains(OldSpellings.current(key)) || !secret && value.text().matches("[0-9]+");
        value.doubt().filter(doubt -> switch (doubt) {
            case SPACES, QUOTES -> secret;
            case COMMENT -> !oneWord;
            case HASH, UNCLOSED -> true;
        }).ifPresent(doubt -> warnings.accept(doubt.words()));
        if (!secret && value.text().matches(".*\\s[\\w.:/-]+=.*") && !key.endsWith("options")) {
            warnings.accept("the rest of the line is the value of " + key + "; put each option on a line of its own");
        }
        return value.text();
    }
}

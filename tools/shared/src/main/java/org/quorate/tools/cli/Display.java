package org.quorate.tools.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jline.utils.WCWidth;
import org.quorate.wording.Prose;

/**
 * The place where a person reads the output: how wide it is, and whether it shows colour.
 *
 * @param columns {@link Integer#MAX_VALUE} if lines are not to be wrapped
 */
public record Display(int columns, boolean colour) {
    /** A file or a pipe. */
    public static final Display PLAIN = new Display(Integer.MAX_VALUE, false);

    /** The launcher sets it on a terminal, to the rows and columns that stty(1) gives. */
    private static final String TERMINAL = "quorate.terminal";
    /** For a terminal that does not tell its size, as a serial console. */
    private static final int USUAL_COLUMNS = 80;
    private static final int FEWEST_COLUMNS = 20;
    /** A daemon's message has no marks, so a command in it is taken to last until the next punctuation. */
    private static final Pattern COMMAND_IN_TEXT = Pattern.compile("\\bquorate(?: [^\\s,;)']*[^\\s,;.)']){2,5}");

    /** The ways in which a word can stand out. */
    public enum Paint {
        BOLD(1),
        RED(31),
        GREEN(32),
        YELLOW(33);

        private final int code;

        Paint(int code) {
            this.code = code;
        }
    }

    /** Standard output. {@code COLUMNS} sets the width, also of a pipe. */
    public static Display ofProcess() {
        return of(Optional.ofNullable(System.getProperty(TERMINAL)), System.getenv());
    }

    static Display of(Optional<String> size, Map<String, String> environment) {
        int columns = width(environment.getOrDefault("COLUMNS", "")).orElseGet(() -> size
                .map(words -> width(words.substring(words.indexOf(' ') + 1)).orElse(USUAL_COLUMNS))
                .orElse(Integer.MAX_VALUE));
        return new Display(columns, size.isPresent() && !"dumb".equals(environment.get("TERM"))
                && environment.getOrDefault("NO_COLOR", "").isEmpty());
    }

    private static Optional<Integer> width(String number) {
        return Optional.of(number).filter(text -> text.matches("[1-9][0-9]{0,5}"))
                .map(text -> Math.max(FEWEST_COLUMNS, Integer.parseInt(text)));
    }

    /** Whether standard output is a terminal that understands escape sequences. */
    public static boolean isTerminal() {
        return System.getProperty(TERMINAL) != null && !"dumb".equals(System.getenv("TERM"));
    }

    /** Whether standard error goes to the same place as standard output. */
    public static boolean alsoShowsErrors() {
        try {
            return Files.isSameFile(Path.of("/proc/self/fd/1"), Path.of("/proc/self/fd/2"));
        } catch (IOException closed) {
            return false;
        }
    }

    /** The word in this paint, if there is colour. */
    public String painted(String word, Paint paint) {
        return colour && !word.isEmpty() ? "\033[" + paint.code + "m" + word + "\033[0m" : word;
    }

    /** Text that no command is known in, as {@link #wrapped(int, int, Prose)} prints it. */
    public List<String> wrapped(int first, int further, String text) {
        return wrapped(first, further, Prose.plain(text));
    }

    /**
     * The lines of a paragraph. A command or a word that is too long for a line is left whole, so that it can be
     * copied. Control characters become blanks.
     *
     * @param first   the indentation of the first line
     * @param further that of the others
     */
    public List<String> wrapped(int first, int further, Prose prose) {
        var lines = new ArrayList<String>();
        var line = new StringBuilder().repeat(' ', first);
        int used = first;
        boolean empty = true;
        for (var word : words(prose)) {
            if (!empty && used + word.gap() + word.width() > columns) {
                lines.add(line.toString());
                line = new StringBuilder().repeat(' ', further);
                used = further;
                empty = true;
            }
            int gap = empty ? 0 : word.gap();
            line.repeat(' ', gap).append(word.shown());
            used += gap + word.width();
            empty = false;
        }
        lines.add(line.toString());
        return lines;
    }

    /** A piece that no line break divides, after so many blanks. */
    private record Word(int gap, String shown, int width) {}

    private List<Word> words(Prose prose) {
        var words = new Words();
        for (var part : prose.parts()) {
            String text = Table.printable(part.text());
            if (part.command()) {
                words.append(painted(text, Paint.BOLD), DisplayWidth.of(text));
                continue;
            }
            int end = 0;
            for (var command = COMMAND_IN_TEXT.matcher(text); command.find(); end = command.end()) {
                words.split(text.substring(end, command.start()));
                words.append(command.group(), DisplayWidth.of(command.group()));
            }
            words.split(text.substring(end));
        }
        return words.all;
    }

    /** Collects words. Text without a blank before it joins the last one, as the full stop after a command does. */
    private static final class Words {
        private final List<Word> all = new ArrayList<>();
        /** The blanks since the last word. */
        private int gap;
        /** Whether the last word has ended with a wide letter, after which a line may end without a blank. */
        private boolean afterWide;

        void split(String text) {
            for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
                int letter = text.codePointAt(at);
                int width = WCWidth.wcwidth(letter);
                if (letter == ' ') {
                    gap++;
                } else {
                    boolean wide = width == 2 && Character.isLetter(letter);
                    add(Character.toString(letter), width, wide && afterWide);
                    afterWide = width == 2;
                }
            }
        }

        void append(String shown, int width) {
            add(shown, width, false);
            afterWide = false;
        }

        private void add(String shown, int width, boolean mayBreak) {
            if (gap > 0 || mayBreak || all.isEmpty()) {
                all.add(new Word(gap, shown, width));
            } else {
                var last = all.removeLast();
                all.add(new Word(last.gap(), last.shown() + shown, last.width() + width));
            }
            gap = 0;
        }
    }
}

package org.quorate.tools.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Rows of text in columns that are as wide as they must be. */
public final class Table {
    private static final int GAP = 2;
    /** With less room for the last column, the terminal's own line break is easier to read. */
    private static final int NARROWEST = 16;

    private Table() {}

    /** A line for each row. Control characters become blanks, since cells may hold what an agent has said. */
    public static List<String> lines(List<List<String>> rows) {
        return lines(rows, Display.PLAIN, (_, cell) -> cell);
    }

    /**
     * The same for a display, on which a long cell of the last column goes on in further lines.
     *
     * @param paint gets the number of a column, and a cell of it
     */
    public static List<String> lines(List<List<String>> rows, Display display,
            BiFunction<Integer, String, String> paint) {
        var widths = new int[rows.stream().mapToInt(List::size).max().orElse(0)];
        for (var row : rows) {
            for (int column = 0; column < row.size(); column++) {
                widths[column] = Math.max(widths[column], DisplayWidth.of(printable(row.get(column))));
            }
        }
        return rows.stream().flatMap(row -> lines(row, widths, display, paint).stream()).toList();
    }

    private static List<String> lines(List<String> row, int[] widths, Display display,
            BiFunction<Integer, String, String> paint) {
        var line = new StringBuilder();
        int used = 0;
        for (int column = 0; column < row.size(); column++) {
            String cell = printable(row.get(column));
            int width = DisplayWidth.of(cell);
            if (column == widths.length - 1 && used + width > display.columns()
                    && used + NARROWEST <= display.columns()) {
                var wrapped = new ArrayList<>(display.wrapped(used, used, cell));
                wrapped.set(0, line + wrapped.getFirst().stripLeading());
                return wrapped;
            }
            line.append(paint.apply(column, cell)).repeat(' ', widths[column] - width + GAP);
            used += widths[column] + GAP;
        }
        return List.of(line.toString().stripTrailing());
    }

    /** The text with a blank for each control character. */
    public static String printable(String text) {
        var letters = text.toCharArray();
        for (int at = 0; at < letters.length; at++) {
            letters[at] = Character.isISOControl(letters[at]) ? ' ' : letters[at];
        }
        return new String(letters);
    }
}

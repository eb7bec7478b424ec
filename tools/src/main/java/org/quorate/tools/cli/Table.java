package org.quorate.tools.cli;

import java.util.List;

/** Rows of text in columns that are as wide as they must be. */
public final class Table {
    private static final int GAP = 2;

    private Table() {}

    /** A line for each row. Control characters become blanks, since cells may hold what an agent has said. */
    public static List<String> lines(List<List<String>> rows) {
        var widths = new int[rows.stream().mapToInt(List::size).max().orElse(0)];
        for (var row : rows) {
            for (int column = 0; column < row.size(); column++) {
                widths[column] = Math.max(widths[column], row.get(column).length());
            }
        }
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    /** The text with a blank for each control character. */
    public static String printable(String text) {
        var letters = text.toCharArray();
        for (int at = 0; at < letters.length; at++) {
            letters[at] = Character.isISOControl(letters[at]) ? ' ' : letters[at];
        }
        return new String(letters);
    }

    private static String line(List<String> row, int[] widths) {
        var line = new StringBuilder();
        for (int column = 0; column < row.size(); column++) {
            line.append(row.get(column)).repeat(' ', widths[column] - row.get(column).length() + GAP);
        }
        return printable(line.toString()).stripTrailing();
    }
}

package org.quorate.systemtest.ordinary;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A cell of the table, named like {@code links:three}. */
record Cell(Trouble trouble, Layout layout) {
    /**
     * The cells that a list with commas names, in the order of the table.
     *
     * @param names each is a cell, a row, a column or {@code all}
     */
    static List<Cell> select(String names) {
        List<Cell> table = Stream.of(Trouble.values())
                .flatMap(trouble -> Stream.of(Layout.values()).map(layout -> new Cell(trouble, layout)))
                .filter(cell -> !cell.trouble().faults(cell.layout()).isEmpty()).toList();
        List<String> wanted = Stream.of(names.split(",")).map(String::strip).toList();
        for (String name : wanted) {
            if (table.stream().noneMatch(cell -> cell.isNamedBy(name))) {
                throw new IllegalArgumentException("there is no cell, row or column '" + name + "' in " + table);
            }
        }
        return table.stream().filter(cell -> wanted.stream().anyMatch(cell::isNamedBy)).toList();
    }

    private boolean isNamedBy(String name) {
        return name.equals("all")
                || Stream.of(this, trouble, layout).anyMatch(part -> part.toString().equalsIgnoreCase(name));
    }

    @Override
    public String toString() {
        return (trouble + ":" + layout).toLowerCase(Locale.ROOT);
    }
}

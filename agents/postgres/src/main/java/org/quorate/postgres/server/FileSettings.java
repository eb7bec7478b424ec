package org.quorate.postgres.server;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The configuration files as the running server reads them, without the lines by which the cluster steers it.
 *
 * @param running the values in force of the settings that wait for a restart
 */
record FileSettings(List<Line> lines, SortedMap<String, String> running) {
    /** A line of a file. Whatever PostgreSQL does not tell is empty. */
    record Line(String name, String value, String file, int number, String error) {
        /** The server ignores a single value that it cannot apply, but all files for any other mistake. */
        boolean blocksReload() {
            return !error.isEmpty() && !error.equals("setting could not be applied")
                    && !error.endsWith("without restarting the server");
        }

        boolean isAutomatic() {
            return file.endsWith("/" + ConfigSources.AUTOMATIC);
        }
    }

    SortedMap<String, String> values(Predicate<Line> which) {
        var values = new TreeMap<String, String>();
        lines.stream().filter(line -> !line.name().isEmpty() && which.test(line))
                .forEach(line -> values.put(line.name(), line.value()));
        return values;
    }

    /** The values of a node's own file are meant to differ, so only those count that the supervisor uses. */
    SortedMap<String, String> common() {
        return values(line -> !line.file().endsWith("local.conf") || line.name().equals("restore_command"));
    }

    /** The place of a mistake that makes the server ignore a reload; else empty. */
    String mistake() {
        return lines.stream().filter(Line::blocksReload).findFirst()
                .map(line -> line.file().isEmpty() ? "this: " + line.error() : line.file() + ":" + line.number())
                .orElse("");
    }

    /** Only a start shows whether a value works that needs one, so the copy has the value in force. */
    ValidCopy copy(String hba) {
        var settings = values(line -> !line.isAutomatic());
        var automatic = values(Line::isAutomatic);
        settings.putAll(running);
        automatic.replaceAll(running::getOrDefault);
        return new ValidCopy(ValidCopy.lines(settings), ValidCopy.lines(automatic), hba);
    }
}

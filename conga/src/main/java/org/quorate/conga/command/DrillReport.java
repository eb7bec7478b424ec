package org.quorate.conga.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Json;

/**
 * The plan and the result in the object that {@code quorate drill} prints with {@code --json}; see quorate(8).
 *
 * @param id of the walk, once the cluster has it
 */
public record DrillReport(String result, String message, long id, List<String> notes, List<Step> steps) {
    private static final String FAILED = "failed";

    /** A step of the plan. */
    public record Step(String action, String node, String subject) {}

    /** Reads a command's output. If it has died without a report, it has failed for the given reason. */
    static DrillReport read(Path output, String otherwise) {
        try {
            return Json.read(Files.readAllBytes(output), DrillReport.class);
        } catch (IOException none) {
            return new DrillReport(FAILED, otherwise, 0, List.of(), List.of());
        }
    }

    /** Returns this report, or refuses with its message if the command has failed. */
    public DrillReport orRefuse() {
        if (result.equals(FAILED)) {
            throw ApiException.conflict(message);
        }
        return this;
    }

    /** Passes every message through a filter. */
    public DrillReport filtered(UnaryOperator<String> filter) {
        return new DrillReport(result, filter.apply(message), id, notes.stream().map(filter).toList(), steps);
    }
}

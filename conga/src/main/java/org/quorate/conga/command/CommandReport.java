package org.quorate.conga.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Json;

/** The object that a changing command of {@code quorate} prints with {@code --json}; see quorate(8). */
public record CommandReport(String result, String message, List<String> notes, List<Service> services,
        List<String> needsForce, List<String> needsOptions, List<String> undo) {
    /** The result of a change with an objection. */
    public static final String REFUSED = "refused";
    private static final String FAILED = "failed";

    /** The effect on one service. */
    public record Service(String name, boolean interrupted, boolean stranded, boolean stops, List<String> lines) {}

    /** Reads a command's output. If it has died without a report, it has failed for the given reason. */
    public static CommandReport read(Path output, String otherwise) {
        try {
            return Json.read(Files.readAllBytes(output), CommandReport.class);
        } catch (IOException none) {
            return new CommandReport(FAILED, otherwise, List.of(), List.of(), List.of(), List.of(), List.of());
        }
    }

    /** Refuses with the message unless this prediction lets the change go ahead. */
    public void requirePassed() {
        if (result.equals(REFUSED) || result.equals(FAILED)) {
            throw ApiException.conflict(message);
        }
    }

    /** Passes every message through a filter. */
    public CommandReport filtered(UnaryOperator<String> filter) {
        UnaryOperator<List<String>> each = lines -> lines.stream().map(filter).toList();
        return new CommandReport(result, filter.apply(message), each.apply(notes), services.stream()
                .map(one -> new Service(one.name(), one.interrupted(), one.stranded(), one.stops(),
                        each.apply(one.lines()))).toList(), each.apply(needsForce), needsOptions, undo);
    }
}

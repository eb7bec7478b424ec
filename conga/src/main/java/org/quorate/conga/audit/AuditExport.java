package org.quorate.conga.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;

/** Sends the audit files of a range of days, as JSON lines or CSV, without holding them in memory. */
public record AuditExport(AuditLog log) implements Router.Action {
    @Override
    public void handle(Exchange call) throws IOException {
        String format = ApiException.require(call.parameter("format"), "csv|jsonl", "the format is csv or jsonl");
        var files = log.files(day(call, "from", LocalDate.MIN), day(call, "to", LocalDate.MAX));
        call.respondWith("Content-Disposition", "attachment; filename=audit." + format);
        boolean csv = format.equals("csv");
        try (var out = call.download(csv ? "text/csv; charset=utf-8" : "application/jsonl")) {
            if (csv) {
                out.write(row("time", "user", "method", "address", "request", "action", "detail", "result"));
            }
            for (var file : files) {
                if (csv) {
                    writeRows(file, out);
                } else {
                    Files.copy(file, out);
                }
            }
        }
    }

    private static LocalDate day(Exchange call, String name, LocalDate otherwise) {
        try {
            return call.parameter(name).isEmpty() ? otherwise : LocalDate.parse(call.parameter(name));
        } catch (DateTimeParseException malformed) {
            throw ApiException.invalid(name + " must be a day such as 2026-01-31");
        }
    }

    private static void writeRows(Path file, OutputStream out) throws IOException {
        try (var in = new BufferedReader(new InputStreamReader(Files.newInputStream(file), UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                var one = AuditLog.Entry.parse(line);
                out.write(row(one.at(), one.user(), one.method(), one.address(), one.request(), one.action(),
                        one.detail(), one.result()));
            }
        }
    }

    /** The apostrophe keeps a spreadsheet from reading a field as a formula. */
    private static byte[] row(String... fields) {
        return Stream.of(fields).map(field -> field.replaceFirst("^[-=+@\\s]", "'$0").replace("\"", "\"\""))
                .collect(Collectors.joining("\",\"", "\"", "\"\r\n")).getBytes(UTF_8);
    }
}

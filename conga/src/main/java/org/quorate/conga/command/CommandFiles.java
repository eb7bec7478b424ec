package org.quorate.conga.command;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import org.quorate.cause.FailureCause;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.SecretMask;
import org.quorate.conga.security.FileTail;
import org.quorate.system.Paths;

/**
 * The files of one process, which can then outlive ricci.
 *
 * @param stem their path without the suffix
 */
public record CommandFiles(Path stem) {
    private static final int SHOWN_BYTES = 4096;

    /** A process that finds the suite's commands, has no input, and writes all to one file. */
    public ProcessBuilder process(Paths paths, List<String> command) {
        var builder = new ProcessBuilder(command).directory(new File("/")).redirectInput(new File("/dev/null"))
                .redirectErrorStream(true).redirectOutput(file("out").toFile());
        builder.environment().remove("NOTIFY_SOCKET");
        builder.environment().compute("PATH", (_, path) -> paths.at("usr/local/sbin") + ":" + paths.at("usr/sbin")
                + ":" + Objects.requireNonNullElse(path, "/usr/bin:/bin") + ":/sbin");
        return builder;
    }

    /** The same for a user of the console, whom the record of events then names. */
    public ProcessBuilder process(Paths paths, List<String> command, String by) {
        var builder = process(paths, command);
        builder.environment().put("QUORATE_USER", by.replace('\0', ' '));
        return builder;
    }

    /** A process of {@code quorate} for a user of the console. Its report has a file of its own. */
    public ProcessBuilder process(Paths paths, List<String> command, String by, ConfigText input) throws IOException {
        return process(paths, command, by).redirectErrorStream(false)
                .redirectInput(privateFile("in", input.bytes()))
                .redirectOutput(privateFile("report", new byte[0])).redirectError(privateFile("out", new byte[0]));
    }

    /** The end of the output, without colours. */
    public String output() throws IOException {
        return String.join("\n",
                FileTail.lines(file("out"), SHOWN_BYTES).stream().map(FailureCause::withoutColours).toList());
    }

    /** The report without the secrets of the input, which need not be those of the node's cluster.conf. */
    public CommandReport report(String otherwise) throws IOException {
        var input = ConfigText.of(Files.exists(file("in")) ? Files.readAllBytes(file("in")) : new byte[0]);
        return CommandReport.read(file("report"), otherwise).filtered(new SecretMask().scrubber(input));
    }

    /** The answer of {@code quorate drill}. */
    DrillReport drillReport(String otherwise) {
        return DrillReport.read(file("report"), otherwise);
    }

    public void delete() throws IOException {
        for (String suffix : List.of("in", "report", "out")) {
            Files.deleteIfExists(file(suffix));
        }
    }

    private File privateFile(String suffix, byte[] content) throws IOException {
        Files.createFile(file(suffix),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return Files.write(file(suffix), content).toFile();
    }

    private Path file(String suffix) {
        return Path.of(stem + "." + suffix);
    }
}

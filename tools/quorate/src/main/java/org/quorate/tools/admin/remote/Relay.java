package org.quorate.tools.admin.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.tools.cli.JsonText;

/**
 * Hands the scripts for other machines to the Ansible role, which reaches them already. The folder has two FIFOs.
 * For each step, {@code requests} gets a JSON object with a shell program for each machine. {@code answers} then
 * gives a line {@code STATUS:OUTPUT:ERRORS} for each, with the texts in Base64.
 */
record Relay(Path folder) {
    /** Empty unless the role has started this command. */
    static Optional<Relay> ofEnvironment() {
        return Optional.ofNullable(System.getenv("QUORATE_RELAY")).map(Path::of).map(Relay::new);
    }

    /** The results in the order of the nodes. */
    List<NodeShell.Result> run(List<String> nodes, UnaryOperator<String> scripts, String input, Duration limit) {
        var requests = nodes.stream()
                .map(node -> JsonText.object("node", node, "program", program(scripts.apply(node), input, limit)))
                .toList();
        try {
            Files.writeString(folder.resolve("requests"), JsonText.of(JsonText.object("requests", requests)));
            var answers = Files.readAllLines(folder.resolve("answers")).stream().filter(line -> !line.isBlank())
                    .map(String::strip).toList();
            if (answers.size() != nodes.size() || !answers.stream().allMatch(line -> line.matches("-?\\d+:.*:.*"))) {
                throw new IOException("its answer is incomplete");
            }
            return answers.stream().map(line -> line.split(":", -1)).map(parts ->
                    new NodeShell.Result(Integer.parseInt(parts[0]), decoded(parts[1]), decoded(parts[2]))).toList();
        } catch (IOException lost) {
            return Collections.nCopies(nodes.size(),
                    new NodeShell.Result(1, "", "the relay has failed: " + lost.getMessage()));
        }
    }

    /** Base64 keeps Ansible from reading any of it as a template. echo is built in, so no process shows the input. */
    private static String program(String script, String input, Duration limit) {
        return "echo " + encoded(input) + " | base64 -d | timeout " + limit.toSeconds()
                + " sh -c \"$(echo " + encoded(NodeShell.ENVIRONMENT + script) + " | base64 -d)\"";
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String decoded(String text) {
        return new String(Base64.getDecoder().decode(text), UTF_8);
    }
}

package org.quorate.tools.admin.setup;

import java.io.Console;
import java.util.Optional;

/** The person who answers the questions of {@code quorate setup}. */
interface Terminal {
    /** Prints a line. */
    void say(String line);

    /** The line that is typed at a prompt, without echo if it is secret; empty at the end of the input. */
    Optional<String> read(String prompt, boolean secret);

    /** Asks until the answer is yes or no. The end of the input means no. */
    default boolean agrees(String question) {
        while (true) {
            String answer = read(question + " [y/n] ", false).orElse("no").strip();
            if (answer.matches("(?i)y|yes|n|no")) {
                return answer.matches("(?i)y|yes");
            }
        }
    }

    /** The terminal of this process, if it has one. */
    static Optional<Terminal> ofProcess() {
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            return Optional.empty();
        }
        return Optional.of(new Terminal() {
            @Override
            public void say(String line) {
                console.printf("%s%n", line);
            }

            @Override
            public Optional<String> read(String prompt, boolean secret) {
                return secret ? Optional.ofNullable(console.readPassword("%s", prompt)).map(String::new)
                        : Optional.ofNullable(console.readLine("%s", prompt));
            }
        });
    }
}

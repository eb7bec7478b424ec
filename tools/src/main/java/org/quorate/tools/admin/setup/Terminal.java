package org.quorate.tools.admin.setup;

import java.io.Console;
import java.io.IOException;
import java.util.Optional;

/** The person who answers the questions of {@code quorate setup}. */
interface Terminal {
    /** Prints a line. */
    void say(String line);

    /** The line that is typed at a prompt, without echo if it is secret; empty at the end of the input. */
    Optional<String> read(String prompt, boolean secret);

    /** The terminal of this process. */
    static Terminal ofProcess() throws IOException {
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            throw new IOException("no terminal to ask for the fence device; give --fence-agent. Nothing was changed");
        }
        return new Terminal() {
            @Override
            public void say(String line) {
                console.printf("%s%n", line);
            }

            @Override
            public Optional<String> read(String prompt, boolean secret) {
                return secret ? Optional.ofNullable(console.readPassword("%s", prompt)).map(String::new)
                        : Optional.ofNullable(console.readLine("%s", prompt));
            }
        };
    }
}

package org.quorate.agents.ready;

import java.nio.file.Path;
import java.util.Map;

/** One call of an agent that tests what a start needs. Equal questions share an answer. */
record Question(Path agent, Form form, Map<String, String> environment) {
    /** The action, and how its exit status is read. */
    enum Form {
        READY,
        VALIDATE_ALL,
        /** Only "not installed" counts, because the agent may miss an address that its service adds earlier. */
        VALIDATE_INSTALLATION
    }

    Question {
        environment = Map.copyOf(environment);
    }
}

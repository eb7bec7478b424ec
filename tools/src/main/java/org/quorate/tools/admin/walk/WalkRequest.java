package org.quorate.tools.admin.walk;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.walk.WalkMode;

/**
 * What an administrator has asked for.
 *
 * @param services the services of a drill; none for all
 * @param nodes    the nodes to visit; none for all
 * @param command  the words of a patch, which are never stored
 */
record WalkRequest(WalkMode mode, List<String> services, List<String> nodes, List<String> command) {
    WalkRequest {
        services = services.stream().map(Names::shortName).distinct().sorted().toList();
        nodes = nodes.stream().distinct().sorted().toList();
    }

    /** The words after {@code quorate}. */
    String words() {
        return Stream.of(Stream.of(mode.words()), nodes.stream().map("--node "::concat), services.stream(),
                Stream.of("-- COMMAND").filter(_ -> !command.isEmpty())).flatMap(some -> some)
                .collect(Collectors.joining(" "));
    }

    /** Equal for the same request on another node, and too short to tell a password in the command. */
    String digest() {
        return Integer.toHexString(Objects.hash(words(), script()));
    }

    /** A single word is a line for the shell. */
    String script() {
        return command.size() == 1 ? command.getFirst()
                : command.stream().map(NodeShell::quoted).collect(Collectors.joining(" "));
    }

    boolean visits(String node) {
        return nodes.isEmpty() || nodes.contains(node);
    }
}

package org.quorate.tools.admin.walk;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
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
 * @param command  the words of a patch. The cluster never stores them, nor the next two
 * @param onlyIf   the line that says whether a node has work
 * @param rebootIf the line that says whether a node needs its reboot
 */
record WalkRequest(WalkMode mode, List<String> services, List<String> nodes, List<String> command,
        Optional<String> onlyIf, Optional<String> rebootIf) {
    WalkRequest {
        services = services.stream().map(Names::shortName).distinct().sorted().toList();
        nodes = nodes.stream().distinct().sorted().toList();
    }

    /** A request without a line for the nodes, and for all of them. */
    WalkRequest(WalkMode mode, List<String> services) {
        this(mode, services, List.of(), List.of(), Optional.empty(), Optional.empty());
    }

    /** This request, limited to these nodes. */
    WalkRequest on(List<String> named) {
        return new WalkRequest(mode, services, named, command, onlyIf, rebootIf);
    }

    /** The words after {@code quorate}. */
    String words() {
        return Stream.of(Stream.of(mode.words()), nodes.stream().map("--node "::concat), services.stream(),
                onlyIf.stream().map(_ -> "--only-if LINE"), rebootIf.stream().map(_ -> "--reboot-if LINE"),
                Stream.of("-- COMMAND").filter(_ -> !command.isEmpty())).flatMap(some -> some)
                .collect(Collectors.joining(" "));
    }

    /** Equal for the same request on another node, and too short to tell a password in the command. */
    String digest() {
        return Integer.toHexString(Objects.hash(words(), script() + onlyIf.orElse("") + rebootIf.orElse("")));
    }

    /** A single word is a line for the shell. */
    String script() {
        return command.size() == 1 ? command.getFirst()
                : command.stream().map(NodeShell::quoted).collect(Collectors.joining(" "));
    }

    /** The lines for the nodes, by the names of their files there. */
    Map<String, String> lines() {
        var lines = new TreeMap<String, String>();
        if (!command.isEmpty()) {
            lines.put("command", script());
        }
        onlyIf.ifPresent(line -> lines.put("only-if", line));
        rebootIf.ifPresent(line -> lines.put("reboot-if", line));
        return lines;
    }

    boolean visits(String node) {
        return nodes.isEmpty() || nodes.contains(node);
    }
}

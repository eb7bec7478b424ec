package org.quorate.tools.admin.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.config.AcceptedWarning;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.edit.NewElement;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Setting;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.cli.Errno;

/** A user's file as the next cluster.conf. */
record Template(String name, byte[] bytes) {
    /** Reads a file, or standard input for {@code -}. */
    static Template read(String name) throws IOException {
        if (name.equals("-")) {
            return new Template("standard input", System.in.readNBytes(ClusterFile.LARGEST + 1));
        }
        try {
            return new Template(name, ClusterFile.bytes(Path.of(name)));
        } catch (IOException unreadable) {
            throw new WrongInput("cannot read " + name + ": "
                    + Errno.inWords(unreadable.getCause() instanceof IOException cause ? cause : unreadable));
        }
    }

    /** The file as it is. */
    Draft draft() throws WrongInput {
        var file = ClusterFile.parse(bytes);
        if (file.root().isEmpty()) {
            throw new WrongInput(file.problems().getFirst().line(name));
        }
        return new Draft(bytes);
    }

    /**
     * The file with the drained nodes and accepted warnings of the active one, unless it has a word on them. A template
     * knows nothing of either, and applying it must not send services to a node that is being repaired.
     */
    Draft over(ClusterConfig active, long nowMs) throws WrongInput {
        return draft().edited((edit, names) -> {
            names.nodeElements().filter(node -> node.attribute(NodeConfig.MAINTENANCE).isEmpty()
                            && active.node(node.attribute("name", "")).filter(NodeConfig::maintenance).isPresent())
                    .forEach(node -> edit.set(node, NodeConfig.MAINTENANCE, "1"));
            if (edit.root().child(AcceptedWarning.ELEMENT).isEmpty()) {
                active.root().children(AcceptedWarning.ELEMENT).filter(element -> AcceptedWarning.of(element)
                        .filter(warning -> warning.untilMs() > nowMs).isPresent()).forEach(element ->
                                edit.append(edit.root(), new NewElement(element.name(), element.attributes().stream()
                                        .map(one -> new Setting(one.name(), one.value())).toList(), List.of())));
            }
        });
    }
}

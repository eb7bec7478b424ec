package org.quorate.agents;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Which files of a folder are resource agents. */
public final class AgentFiles {
    private AgentFiles() {}

    /**
     * Regular files that may be executed, by name, but for backups and what package managers have put aside, and for
     * the watchdog scripts of fence agents: those reset a node that was fenced, whatever they are asked.
     *
     * @param putAside given each of the latter, which somebody may believe to be an agent
     * @throws IOException if the folder cannot be read
     */
    public static List<Path> in(Path folder, Consumer<Path> putAside) throws IOException {
        List<Path> agents = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                if (!Files.isRegularFile(file) || !Files.isExecutable(file) || name.endsWith("~")
                        || name.startsWith("fence_")) {
                    continue;
                }
                int extension = name.lastIndexOf('.');
                if (extension >= 0 && (name.startsWith(".rpm", extension) || name.startsWith(".dpkg", extension))) {
                    putAside.accept(file);
                } else {
                    agents.add(file);
                }
            }
        }
        agents.sort(null);
        return agents;
    }
}

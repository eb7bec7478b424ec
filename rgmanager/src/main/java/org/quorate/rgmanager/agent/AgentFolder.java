package org.quorate.rgmanager.agent;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.quorate.agents.AgentFiles;
import org.quorate.agents.MetaDataQuery;
import org.quorate.agents.MetaDataText;
import org.quorate.config.xml.Element;
import org.quorate.rgmanager.core.rule.ResourceRules;

/**
 * The folder of resource agents. All are asked at once what they are, and taken in the order of their file names, so
 * that of two agents for one type always the same one wins.
 */
public final class AgentFolder {
    private final Path folder;
    private final MetaDataCache cache;
    private final Consumer<String> warnings;

    /**
     * Nothing is read yet.
     *
     * @param folder   where the agents are, {@code /usr/share/cluster}
     * @param cache    what they said before
     * @param warnings takes a line for every file that was passed over although somebody may believe it to be an agent
     */
    public AgentFolder(Path folder, MetaDataCache cache, Consumer<String> warnings) {
        this.folder = folder;
        this.cache = cache;
        this.warnings = warnings;
    }

    /** Why no agent of a folder can be asked, in one line. */
    public static String unreadable(Path agents, IOException failure) {
        return "Error reading the agents in " + agents + ": " + switch (failure) {
            case NoSuchFileException _ -> "no such directory";
            case NotDirectoryException _ -> "not a directory";
            case AccessDeniedException _ -> "permission denied";
            default -> failure.toString();
        };
    }

    /**
     * The types of all agents that answered with meta-data; the others are none.
     *
     * @throws IOException          if the folder cannot be read
     * @throws InterruptedException if the caller is
     */
    public ResourceRules.Reader read() throws IOException, InterruptedException {
        List<Path> agents = agents();
        ResourceRules.Reader reader = new ResourceRules.Reader();
        try (ExecutorService asking = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("meta-data-", 0).factory())) {
            List<Callable<Optional<Element>>> peerCalls = new ArrayList<>();
            agents.forEach(agent -> peerCalls.add(() -> metaData(agent)));
            List<Future<Optional<Element>>> answers = asking.invokeAll(peerCalls);
            for (int i = 0; i < agents.size(); i++) {
                String name = agents.get(i).getFileName().toString();
                answer(name, answers.get(i)).ifPresent(element -> reader.add(name, element));
            }
        }
        return reader;
    }

    private Optional<Element> metaData(Path agent) throws IOException {
        return MetaDataText.parse(cache.of(agent, asked -> MetaDataQuery.ask(asked, folder)));
    }

    private Optional<Element> answer(String name, Future<Optional<Element>> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException failure) {
            warnings.accept("cannot read the metadata of " + name + ": " + failure.getCause().getMessage());
            return Optional.empty();
        }
    }

    private List<Path> agents() throws IOException {
        return AgentFiles.in(folder,
                file -> warnings.accept("ignoring " + file + ": it is a package manager's backup file"));
    }
}

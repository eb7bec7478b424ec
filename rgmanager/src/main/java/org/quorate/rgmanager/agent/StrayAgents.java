package org.quorate.rgmanager.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.rgmanager.process.AgentMark;
import org.quorate.system.ProcessOwner;
import org.quorate.system.ProcessSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Agents that a manager ran which was killed before they ended. They go on, and nobody knows: a start among them could
 * succeed after the next manager has stopped everything and the service runs on another node.
 *
 * <p>An agent leads a session and has an agent's path in its command line; what it started as a daemon has not. Whose
 * manager is gone has a new parent: the first process of the system, or one of those that this process descends from.
 * An agent that somebody else runs, such as rg_test, has that for its parent and is left alone.
 */
final class StrayAgents {
    private static final Logger LOG = LoggerFactory.getLogger(StrayAgents.class);
    private static final Duration BETWEEN_COMPLAINTS = Duration.ofSeconds(10);
    private static final Duration AFTER_KILL = Duration.ofSeconds(1);
    /** An interpreter, perhaps an option of it, and the agent. */
    private static final int WORDS = 4;

    private final List<Path> folders;
    private final Survivors survivors;

    /**
     * Nothing is looked for yet.
     *
     * @param folders   below which agents are
     * @param survivors takes the processes that cannot be killed
     */
    StrayAgents(List<Path> folders, Survivors survivors) {
        this.folders = folders.stream().map(Path::toAbsolutePath).toList();
        this.survivors = survivors;
    }

    /** Kills them with all that they started. One that hangs in the kernel holds up only its own resource. */
    void end() throws InterruptedException {
        // These were killed by an earlier rgmanager, whose memory of them is gone.
        ProcessHandle.allProcesses().filter(one -> ProcessSession.awaitsKill(one.pid()) && isOurs(one))
                .forEach(one -> AgentMark.of(one.pid()).ifPresent(mark -> survivors.add(mark, List.of(one))));
        for (ProcessHandle agent : find()) {
            LOG.warn("killing an agent of the previous rgmanager: {} (process {})", commandOf(agent.pid()),
                    agent.pid());
            var mark = AgentMark.of(agent.pid());
            var session = ProcessSession.of(agent);
            session.kill();
            if (mark.isEmpty()) {
                awaitEnd(session);
            } else if (!session.awaitEnd(AFTER_KILL)) {
                survivors.add(mark.get(), session.survivors());
            }
        }
    }

    /** Agents of release 0.2 have no mark, so any resource may be theirs. */
    private static void awaitEnd(ProcessSession session) throws InterruptedException {
        while (!session.awaitEnd(BETWEEN_COMPLAINTS)) {
            LOG.error("processes {} were killed but have not exited; no service is managed until they do",
                    session.survivors());
        }
    }

    private List<ProcessHandle> find() {
        SortedSet<Long> reapers = new TreeSet<>();
        reapers.add(1L);
        for (var above = ProcessHandle.current().parent(); above.isPresent(); above = above.get().parent()) {
            reapers.add(above.get().pid());
        }
        return ProcessHandle.allProcesses()
                .filter(one -> one.parent().map(ProcessHandle::pid).filter(reapers::contains).isPresent())
                .filter(one -> ProcessSession.isLedBy(one.pid()) && isOurs(one) && isAgent(commandOf(one.pid())))
                .toList();
    }

    /** Any user can imitate the command line and the mark of an agent, and make that process hang. */
    private static boolean isOurs(ProcessHandle process) {
        return ProcessOwner.isOurs(process.pid());
    }

    private boolean isAgent(List<String> command) {
        return command.stream().limit(WORDS).filter(word -> word.startsWith("/"))
                .anyMatch(word -> folders.stream().anyMatch(Path.of(word)::startsWith));
    }

    private static List<String> commandOf(long process) {
        try {
            String words = Files.readString(Path.of("/proc", Long.toString(process), "cmdline"),
                    StandardCharsets.ISO_8859_1);
            return Stream.of(words.split("\0")).toList();
        } catch (IOException gone) {
            return List.of();
        }
    }
}

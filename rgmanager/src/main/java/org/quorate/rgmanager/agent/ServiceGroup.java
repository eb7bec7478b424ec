package org.quorate.rgmanager.agent;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.rgmanager.core.walk.WalkStep.RunAgent;

/**
 * The control group of the services, which {@code quorate-services.service} provides. In rgmanager's own group they
 * would inherit its ban on swap, and use up the memory that is reserved for it.
 */
final class ServiceGroup {
    private static final Path MEMBERS = Path.of("/sys/fs/cgroup/system.slice/quorate-services.service/cgroup.procs");
    /** The child moves itself, so that nothing of the agent runs before. A service is worth more than its group. */
    private static final String ENTER = "{ echo 0 > " + MEMBERS + "; } 2> /dev/null; exec \"$0\" \"$@\"";
    private static final Pattern SHELL_NAME = Pattern.compile("\\w+");
    private static final Path BASH = Path.of("/bin/bash");

    private ServiceGroup() {}

    /**
     * The words to put before an agent's command; none without that group. A stop leaves nothing running, and is spared
     * the milliseconds that the kernel needs for the move.
     */
    static List<String> enter(RunAgent call) {
        if (call.operation().equals("stop") || !Files.isWritable(MEMBERS)) {
            return List.of();
        }
        // dash drops variables with a hyphen in their name, which agents in other languages read.
        boolean plain = call.environment().keySet().stream().allMatch(SHELL_NAME.asMatchPredicate());
        return List.of(plain || !Files.isExecutable(BASH) ? "/bin/sh" : BASH.toString(), "-c", ENTER);
    }
}

package org.quorate.tools.admin.walk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.system.Paths;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.walk.Journal;
import org.quorate.walk.WalkProcesses;
import org.quorate.walk.WalkStep;

/**
 * Leaves the lines of a patch on its nodes, through the administrator's own login. So only who may run a program as
 * root on a node can give it a command, and no driver needs a login.
 */
record NodeOrders(Paths paths, Journal journal) {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    /** Each line of the input has the name of a file, and its content. A folder that exists is left as it is. */
    private static final String LEAVE = """
            set -e
            folder=%s
            if [ ! -d $folder ]; then
                new=$(mktemp -d /var/lib/cluster/patch.XXXXXX)
                trap 'rm -rf $new' EXIT
                while read -r name content; do echo "$content" | base64 -d > "$new/$name"; done
                sync $new/* $new && mv $new $folder && sync /var/lib/cluster
            fi
            sh $folder/walk start serve
            """;

    static String folderOf(long walk) {
        return "/var/lib/cluster/patch-" + walk;
    }

    /** The nodes that have a step of the patch before them. One whose reboot has begun needs nothing more. */
    private List<String> nodes() {
        return journal.indexes().filter(index -> journal.step(index).patches() && journal.ending(index).isEmpty()
                        && (journal.step(index).kind() == WalkStep.Kind.RUN || journal.beginning(index).isEmpty()))
                .map(index -> journal.step(index).node()).distinct().toList();
    }

    /** Fails unless all of them can be reached. */
    void requireReachable() throws IOException {
        require(nodes(), "true", "");
    }

    /** Leaves the lines on all of them. */
    void leave(WalkRequest request) throws IOException {
        if (nodes().isEmpty()) {
            return;
        }
        var files = new TreeMap<>(request.lines());
        files.put("walk", Files.readString(paths.at(WalkProcesses.SCRIPT)));
        require(nodes(), LEAVE.formatted(folderOf(journal.beganMs())), files.entrySet().stream()
                .map(file -> file.getKey() + " " + Base64.getEncoder().encodeToString((file.getValue() + "\n")
                        .getBytes(UTF_8)) + "\n").collect(Collectors.joining()));
    }

    /** Lets those nodes that can be reached answer the driver of an abort. */
    void offer() {
        try {
            leave(new WalkRequest(journal.mode(), List.of()));
        } catch (IOException _) {
            // A node that does not answer stays drained.
        }
    }

    /** Takes back the lines of a walk that was not stored. Those that are missed go after ten minutes. */
    void withdraw() {
        steps().runOn(nodes(), "rm -rf " + folderOf(journal.beganMs()), "");
    }

    /** Ends the command on a node that the driver cannot ask. */
    void endCommandOn(String node) {
        new NodeShell(node).run("sh " + folderOf(journal.beganMs()) + "/walk work " + journal.beganMs() + " 0 end", "",
                LIMIT);
    }

    private NodeSteps steps() {
        return NodeSteps.inCluster(paths, LIMIT);
    }

    private void require(List<String> nodes, String script, String input) throws IOException {
        var failures = NodeSteps.failures(steps().runOn(nodes, script, input), NodeSteps::needsSsh);
        if (!failures.isEmpty()) {
            throw new IOException(failures.getFirst());
        }
    }
}

package org.quorate.dlm.sysfs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.config.KernelLocking;
import org.quorate.system.ChildProcess;

/** The system's programs that the controller needs. */
final class KernelPrograms {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private KernelPrograms() {}

    /** Makes the kernel's files appear, or fails with the remedy. */
    static void loadModule(KernelFiles files) throws IOException, InterruptedException {
        var failure = files.exist() ? Optional.<String>empty() : run("modprobe", "dlm");
        if (failure.isPresent()) {
            throw new IOException("cannot load the kernel module dlm (" + failure.get() + "); install a kernel that"
                    + " has the modules dlm and gfs2");
        }
        failure = files.exist() ? failure : run("mount", "-t", "configfs", "configfs", "/sys/kernel/config");
        if (!files.exist()) {
            throw new IOException("/sys/kernel/config/dlm is missing" + failure.map(why -> " (" + why + ")").orElse("")
                    + "; mount configfs on /sys/kernel/config");
        }
    }

    /** Loads the {@link PortFilter}, and returns why not if the program fails. */
    static Optional<String> filterPort(List<InetAddress> nodes) throws InterruptedException {
        return run("nft", PortFilter.rules(nodes));
    }

    /** Removes it. If that fails, it has hardly been loaded. */
    static void removePortFilter() throws InterruptedException {
        var _ = run("nft", PortFilter.REMOVAL);
    }

    /** Aborts the kernel's connections where it supports that, and returns why not if the program fails. */
    static Optional<String> resetConnections() throws InterruptedException {
        String port = ":" + KernelLocking.PORT;
        return run("ss", "-K", "-t", "(", "sport", "=", port, "or", "dport", "=", port, ")");
    }

    /** Whether the controller of another cluster suite runs, which would answer the same mounts. */
    static boolean otherControllerRuns() {
        return ProcessHandle.allProcesses().flatMap(process -> process.info().command().stream())
                .anyMatch(command -> command.endsWith("/dlm_controld"));
    }

    /** Returns why the program has failed, if it has. */
    private static Optional<String> run(String... command) throws InterruptedException {
        var output = new ByteArrayOutputStream();
        try {
            var child = ChildProcess.start(new ProcessBuilder(command).redirectErrorStream(true));
            child.copyOutputTo(output);
            var status = child.await(LIMIT);
            if (status.isEmpty()) {
                child.kill();
                return Optional.of(command[0] + " has not ended within " + LIMIT.toSeconds() + " s");
            }
            return status.getAsInt() == 0 ? Optional.empty() : output.toString(UTF_8).lines().findFirst()
                    .or(() -> Optional.of(command[0] + " exits with " + status.getAsInt()));
        } catch (IOException missing) {
            return Optional.of(missing.getMessage());
        }
    }
}

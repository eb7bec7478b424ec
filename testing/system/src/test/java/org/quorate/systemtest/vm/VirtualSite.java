package org.quorate.systemtest.vm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.awaitility.Awaitility;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Packages;

/** The machines of {@code site/vm/site.sh}. Everything runs in its namespaces, and ends with them. */
final class VirtualSite implements AutoCloseable {
    static final List<Integer> NODES = List.of(1, 2);
    /** The machine outside the cluster: a client, or the iSCSI target. */
    static final int CLIENT = 3;
    /** Emulation makes a boot or a start of the cluster take minutes. */
    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final Path SCRIPTS = Build.HOME.resolve("testing/system/src/test/site/vm");
    private static final Path IMAGE = Build.HOME.resolve("testing/system/target/vm-image");

    private final Path folder;
    private final Process keeper;

    private VirtualSite(Path folder, Process keeper) {
        this.folder = folder;
        this.keeper = keeper;
    }

    /** Makes the machines' disk, on which this shell line installs the packages; returns what the line printed. */
    static String install(Path folder, String line) throws IOException {
        Needs.root();
        Needs.tree();
        Needs.programs("mmdebstrap", "qemu-system-x86_64", "ipmi_sim", "socat", "psql", "ssh");
        Path network = Bonds.write(folder.resolve("network"), List.of(1, 2, CLIENT));
        return Output.of(Duration.ofMinutes(30), List.of("sh", SCRIPTS + "/image.sh", IMAGE.toString(),
                Packages.BUILT.toString(), network.toString(), line)).text();
    }

    /** Builds the site, with all machines off. */
    static VirtualSite open(Path folder) throws IOException {
        Files.createSymbolicLink(folder.resolve("image"), IMAGE);
        var log = folder.resolve("site.log");
        var keeper = new ProcessBuilder("unshare", "--net", "--mount-proc", "--pid", "--fork", "--kill-child", "sh",
                SCRIPTS + "/site.sh", "serve").directory(folder.toFile()).redirectError(log.toFile()).start();
        if (!"ready".equals(keeper.inputReader().readLine())) {
            throw new IOException("the site does not start: " + Files.readString(log));
        }
        return new VirtualSite(folder, keeper);
    }

    Path folder() {
        return folder;
    }

    private List<String> command(String... words) {
        long first = keeper.children().findFirst().orElseThrow().pid();
        var command = new ArrayList<>(List.of("nsenter", "--target", Long.toString(first), "--net", "--mount", "--pid",
                "--wd", "sh", SCRIPTS + "/site.sh"));
        command.addAll(List.of(words));
        return command;
    }

    /** Runs an action of site.sh to its end. */
    Output ask(String... words) {
        return Output.of(LIMIT, command(words));
    }

    /** Starts an action of site.sh that runs until the site is closed. */
    Process begin(String... words) throws IOException {
        return new ProcessBuilder(command(words)).redirectError(Redirect.DISCARD).start();
    }

    /** Runs a shell line on a node. Its errors are part of its output. */
    Output at(int node, String line) {
        return ask("ssh", Integer.toString(node), "exec 2>&1; " + line);
    }

    /** As {@link #at}, for a line that must succeed. */
    String sh(int node, String line) {
        var output = at(node, line);
        assertThat(output.success()).as("node%d# %s%n%s%s", node, line, output.out(), output.err()).isTrue();
        return output.out().strip();
    }

    /** Does something for all nodes at the same time. */
    void everywhere(IntConsumer work) {
        NODES.stream().map(node -> CompletableFuture.runAsync(() -> work.accept(node), Thread::startVirtualThread))
                .toList().forEach(CompletableFuture::join);
    }

    boolean isOn(int node) {
        return ask("power", Integer.toString(node), "status").text().equals("on");
    }

    void power(int node, boolean on) {
        ask("power", Integer.toString(node), on ? "on" : "off").text();
    }

    void switchOn(int node) {
        power(node, true);
        await("node" + node + " has booted", () -> at(node, "systemctl is-system-running --wait").success());
    }

    void monitor(int node, String command) {
        ask("monitor", Integer.toString(node), command).text();
    }

    /** What tells one boot of a node from another; empty while the node does not answer. */
    String boot(int node) {
        var output = at(node, "cat /proc/sys/kernel/random/boot_id");
        return output.success() ? output.out() : "";
    }

    /** Asks seldom, because each question takes processor time from the machines. */
    void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(LIMIT).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(5))
                .until(condition);
    }

    /** Saves each node's console and logs. */
    void report(Path target) throws IOException {
        Files.createDirectories(target);
        for (int node : NODES) {
            Files.write(target.resolve("node" + node + ".console"),
                    Files.readAllBytes(folder.resolve("node" + node + ".console")));
            Files.writeString(target.resolve("node" + node + ".log"),
                    at(node, "tail -n 2000 /var/log/cluster/*.log; journalctl -n 2000").out());
        }
    }

    @Override
    public void close() throws IOException {
        keeper.getOutputStream().close();
        keeper.onExit().join();
    }
}

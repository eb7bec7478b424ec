package org.quorate.systemtest.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.quorate.demo.site.SiteNamespaces;

/**
 * Hosts at one switch. Each has a network namespace and a root folder ({@code QUORATE_ROOT}); they share one pid
 * namespace, so everything started here ends when this is closed.
 */
public final class NamespaceHosts implements AutoCloseable {
    private static final long LIMIT_SECONDS = 60;
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

    private final SiteNamespaces ground;
    private final Path folder;

    private NamespaceHosts(SiteNamespaces ground, Path folder) {
        this.ground = ground;
        this.folder = folder;
    }

    /**
     * Creates three hosts; skips the test without an installed tree or the right to create namespaces.
     *
     * @param folder where the hosts' roots are made
     */
    public static NamespaceHosts open(Path folder) throws IOException {
        return open(folder, 3);
    }

    /** Creates up to five hosts. */
    public static NamespaceHosts open(Path folder, int count) throws IOException {
        Needs.tree();
        Needs.namespaces(!Needs.ROOT);
        var ground = SiteNamespaces.withoutBlades(Build.HOME.resolve("demo/src/main/site/site.sh"), !Needs.ROOT);
        try {
            for (String name : NAMES.subList(0, count)) {
                ground.ask("station", name, "10.77.0." + (NAMES.indexOf(name) + 1), "cluster").text();
                ground.ask("at", name, "ip", "route", "add", "default", "dev", "eth0").text();
            }
        } catch (RuntimeException failed) {
            ground.close();
            throw failed;
        }
        return new NamespaceHosts(ground, folder);
    }

    /** The host with the address 10.77.0.1. */
    public Host a() throws IOException {
        return host("a");
    }

    /** The host with the address 10.77.0.2. */
    public Host b() throws IOException {
        return host("b");
    }

    /** The host with the address 10.77.0.3. */
    public Host c() throws IOException {
        return host("c");
    }

    /** The host of this name, from "a" to "e". */
    public Host host(String name) throws IOException {
        var root = folder.resolve(name);
        Files.createDirectories(root.resolve("etc/cluster"));
        return new Host(this, name, root);
    }

    Ended run(Host host, List<String> words) throws IOException, InterruptedException {
        return start(host, words).end();
    }

    /** Starts a program without waiting for it. */
    Running start(Host host, List<String> words) throws IOException {
        var command = new ArrayList<>(ground.asking("at", host.name()));
        command.addAll(words);
        var out = Files.createTempFile(folder, "out", "");
        var err = Files.createTempFile(folder, "err", "");
        var builder = new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        builder.environment().put("QUORATE_ROOT", host.root().toString());
        builder.environment().merge("PATH", Build.TREE.resolve("usr/sbin").toString(),
                (path, sbin) -> sbin + ":" + path);
        return new Running(words, builder.start(), out, err);
    }

    /** A program that may not be over yet. */
    public record Running(List<String> words, Process process, Path out, Path err) {
        /** Waits for its end. */
        public Ended end() throws IOException, InterruptedException {
            boolean over = process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS);
            process.destroyForcibly();
            assertThat(over).as("%s hangs:%n%s%n%s", words, Files.readString(out), Files.readString(err)).isTrue();
            return new Ended(words, process.exitValue(), Files.readString(out), Files.readString(err));
        }
    }

    @Override
    public void close() {
        ground.close();
    }
}

package org.quorate.dist.demo;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.quorate.dist.site.Blade;
import org.quorate.dist.site.Client;
import org.quorate.dist.site.Output;
import org.quorate.dist.site.Site;

/**
 * Shows what the suite is for: a blade loses its power, and the service answers again from the other; a daemon dies,
 * and it is noticed at once; an administrator moves the service back.
 *
 * <p>{@code demo [--keep]} or {@code up}. Exit status 0 only if all of it happened. Each step waits for what a person
 * could observe: an answer by HTTP, a command's output, a line of a log.
 */
public final class Demo {
    private static final String SERVICE = "192.168.100.18";
    // On a machine that has much else to do all takes several times as long; only a failure ever waits so long.
    private static final Duration BOOT = Duration.ofMinutes(4);
    private static final Duration FAILOVER = Duration.ofMinutes(3);
    private static final Duration REJOIN = Duration.ofMinutes(4);
    private static final Duration LOGGED = Duration.ofSeconds(30);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private final Site site;
    private final PrintStream out;
    private final long began = System.nanoTime();
    private final Map<String, String> figures = Collections.synchronizedMap(new LinkedHashMap<>());
    private volatile LocalDateTime lastBegan = BladeLog.now();

    /** What did not happen that should have. */
    private static final class Missing extends Exception {
        private static final long serialVersionUID = 1L;

        private Missing(String what) {
            super(what);
        }
    }

    private Demo(Site site, PrintStream out) {
        this.site = site;
        this.out = out;
    }

    /** Runs it. */
    public static void main(String[] words) throws IOException {
        List<String> wishes = List.of(words);
        boolean keep = wishes.contains("--keep") || wishes.contains("up");
        Site.Plan plan = Site.Plan.amha(Path.of(System.getProperty("quorate.source", ".")).toAbsolutePath());
        int status = 1;
        try (Site site = Site.build(plan)) {
            // Somebody who presses Ctrl-C wants it gone too.
            Thread closing = new Thread(site::close);
            Runtime.getRuntime().addShutdownHook(closing);
            Demo demo = new Demo(site, System.out);
            status = wishes.contains("up") ? demo.up() : demo.all();
            if (status == 0 && wishes.contains("--console")) {
                status = 1;
                new DemoConsole(site, plan.tree()).start(System.out);
                if (!keep) {
                    System.out.println("Ctrl-C ends the demo.");
                    site.client().start("sleep", "infinity").onExit().join();
                    System.exit(0);
                }
                status = 0;
            }
            Runtime.getRuntime().removeShutdownHook(closing);
            if (keep) {
                site.leave();
                System.out.println("The demo is running: ./quorate shell am1 enters it, ./quorate down stops it.");
                System.exit(status);
            }
        } catch (IllegalStateException | IOException refused) {
            System.err.println("quorate: " + refused.getMessage());
        }
        System.exit(status);
    }

    private int up() {
        site.blades().forEach(Blade::powerOn);
        return 0;
    }

    private int all() throws IOException {
        try (Client client = new Client(site.client(), SERVICE)) {
            site.blades().forEach(Blade::powerOn);
            say("both nodes are powered on and starting the cluster");
            Blade owner = starts(client);
            Blade other = other(owner);
            powerCut(client, owner, other);
            daemonKilled(owner, other);
            moved(client, other, owner);
            table();
            return 0;
        } catch (Missing missing) {
            say("FAILED: timed out waiting for " + missing.getMessage());
            site.blades().stream().filter(Blade::isOn).forEach(this::printLogs);
            table();
            return 1;
        }
    }

    private Blade starts(Client client) throws Missing {
        Client.Seen first = client.await(began, Client.Seen::answered, BOOT)
                .orElseThrow(() -> new Missing("the service to answer"));
        figure("cluster started, service answers", began, first.nanos());
        Blade owner = site.blade(first.who());
        await("both nodes to join", REJOIN, () -> members(owner) == site.blades().size());
        await("the first test of the fence devices", REJOIN,
                () -> other(owner).run("test", "-e", "/var/lib/cluster/fenced.devices").success());
        show(owner, "clustat");
        return owner;
    }

    private void powerCut(Client client, Blade victim, Blade survivor) throws Missing {
        String node = node(victim);
        long cut;
        try (LogWatch watch = new LogWatch(survivor, failoverMilestones(node), this::milestone)) {
            cut = System.nanoTime();
            began(watch);
            victim.powerOff();
            say("cut the power of " + victim);
            Client.Seen back = client.await(cut, s -> s.who().equals(survivor.name()), FAILOVER)
                    .orElseThrow(() -> new Missing("the service to answer from " + survivor));
            site.switchedSince(cut).forEach(s -> figure("fence device: " + s.what(), cut, s.nanos()));
            figure("service answers from " + survivor, cut, back.nanos());
            awaitLogged(watch);
        }
        show(survivor, "clustat");
        victim.powerOn();
        say("restored the power of " + victim + "; the cluster does not switch on a node that was off");
        await(node + " to rejoin", REJOIN, () -> members(survivor) == site.blades().size());
        figure(node + " rejoined", cut, System.nanoTime());
    }

    /** What the survivor of a power failure logs until the service answers, in this order. */
    private static Map<String, String> failoverMilestones(String node) {
        Map<String, String> milestones = new LinkedHashMap<>();
        milestones.put("failure detected", "cmand .*epoch .*" + node + " failed");
        milestones.put("fencing started", "fenced .*fencing node " + node);
        milestones.put("node confirmed off or restarted", "cmand .*" + node + " (is fenced|needs no fencing)");
        milestones.put("locks released, service taken over",
                "rgmanager .*(Taking over|Starting stopped) service");
        milestones.put("IP address added", "rgmanager .*added " + SERVICE);
        milestones.put("service started", "rgmanager .*Service service:AMHA started");
        return milestones;
    }

    private void daemonKilled(Blade victim, Blade survivor) throws Missing {
        String node = node(victim);
        Map<String, String> noticed = Map.of("cmand killed: failure detected",
                "cmand .*epoch .*" + node + " failed");
        long kill;
        try (LogWatch watch = new LogWatch(survivor, noticed, this::milestone)) {
            kill = System.nanoTime();
            began(watch);
            victim.signal("cmand", "KILL");
            say("killed cmand on " + victim);
            await("the failure of cmand to be detected", FAILOVER, () -> watch.missing().isEmpty());
        }
        await(node + " to be fenced", FAILOVER, () -> site.switchedSince(kill).stream().anyMatch(Site.Switched::on));
        site.switchedSince(kill).forEach(s -> figure("cmand killed: fence device: " + s.what(), kill, s.nanos()));
        await(node + " to rejoin", REJOIN, () -> members(survivor) == site.blades().size());
        figure("cmand killed: " + node + " rejoined", kill, System.nanoTime());
    }

    private void moved(Client client, Blade from, Blade to) throws Missing {
        await("rgmanager on " + to, REJOIN, () -> from.run("clustat", "-x").out().lines()
                .anyMatch(line -> line.contains("name=\"" + node(to) + "\"") && line.contains(" rgmanager=\"1\"")));
        long asked = System.nanoTime();
        Output answer = to.run(Duration.ofSeconds(60), "clusvcadm", "-r", "AMHA", "-m", node(to));
        say("clusvcadm: " + answer.out().strip().replaceAll("\\s+", " "));
        Client.Seen there = client.await(asked, s -> s.who().equals(to.name()), FAILOVER)
                .orElseThrow(() -> new Missing("the service to answer from " + to + " after clusvcadm -r"));
        String figure = "relocated from " + from + " to " + to + ": outage seen by the client";
        figures.put(figure, client.silenceMillis(there) + " ms");
        say(figure + ": " + figures.get(figure));
        show(to, "clustat");
    }

    private void began(LogWatch watch) {
        lastBegan = watch.since();
    }

    private void milestone(String what, BladeLog.Entry entry) {
        figures.put(what, entry.millisSince(lastBegan) + " ms");
        say(String.format("+%d ms  %s: %s", entry.millisSince(lastBegan), what, entry.text()));
    }

    /** What is logged last may come after the service was seen to answer. */
    private void awaitLogged(LogWatch watch) throws Missing {
        await("the log lines of the failover", LOGGED, () -> watch.missing().isEmpty());
    }

    private void await(String what, Duration limit, BooleanSupplier come) throws Missing {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!come.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new Missing(what);
            }
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
    }

    private static int members(Blade asked) {
        Output nodes = asked.run("cman_tool", "nodes");
        return (int) nodes.out().lines().filter(line -> line.matches("\\s*\\d+\\s+M\\s.*")).count();
    }

    private void figure(String what, long from, long to) {
        long millis = TimeUnit.NANOSECONDS.toMillis(to - from);
        figures.put(what, millis + " ms");
        say(String.format("+%d ms  %s", millis, what));
    }

    private void show(Blade blade, String command) {
        out.println("\n[root@" + blade + "]# " + command);
        out.println(blade.run(command).out().stripTrailing() + "\n");
    }

    private void printLogs(Blade blade) {
        out.println("--- " + blade + ": /var/log/boot.log and the end of the logs in /var/log/cluster");
        out.println(blade.run("sh", "-c", "tail -n 20 /var/log/boot.log; tail -n 15 /var/log/cluster/*.log").out());
    }

    private void table() {
        out.println("\nTimings");
        int wide = figures.keySet().stream().mapToInt(String::length).max().orElse(0);
        List<String> lines = new ArrayList<>();
        figures.forEach((what, value) -> lines.add(String.format("  %-" + wide + "s  %10s", what, value)));
        lines.forEach(out::println);
    }

    private void say(String what) {
        out.printf("%8.3f s  %s%n", (System.nanoTime() - began) / 1e9, what);
    }

    private Blade other(Blade blade) {
        return site.blades().stream().filter(b -> b != blade).findFirst().orElseThrow();
    }

    // The cluster's name of a blade, which is that of its cluster interface.
    private static String node(Blade blade) {
        return "amcluster" + blade.number();
    }
}

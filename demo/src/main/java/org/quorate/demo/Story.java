package org.quorate.demo;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Client;
import org.quorate.demo.site.Site;

/**
 * The demo's chapters: a node loses its power, a daemon dies, and an administrator moves web back and asks
 * why. Each step waits for what a person could observe: an answer by HTTP, a command's output or a line of a log.
 */
final class Story {
    private static final String ADDRESS = "192.168.100.18";
    /** On a loaded machine each step takes several times as long as usual. Only a failure waits this long. */
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

    private final Site site;
    private final Narrator narrator;
    /** When the current chapter began, by {@link System#nanoTime}. */
    private long began;

    Story(Site site, Narrator narrator) {
        this.site = site;
        this.narrator = narrator;
    }

    /** Plays all chapters on nodes that have just been switched on; false if a step did not happen. */
    boolean play() throws IOException {
        try (Client client = new Client(site.client(), ADDRESS)) {
            Blade first = start(client);
            Blade second = other(first);
            cutPower(client, first, second);
            killDaemon(client, first, second);
            moveBack(client, second, first);
            narrator.summary();
            askWhy(second, first);
            return true;
        } catch (TimeoutException missing) {
            narrator.say("FAILED: timed out waiting for " + missing.getMessage());
            for (Blade blade : site.blades()) {
                if (blade.isOn()) {
                    show(blade, "tail -n 20 /var/log/boot.log /var/log/cluster/*.log");
                }
            }
            return false;
        }
    }

    private Blade start(Client client) throws TimeoutException {
        begin("Two nodes start");
        narrator.say("node1 and node2 form the cluster shop, and share a power switch.");
        narrator.say("One of them is to run the service web: a web server at " + ADDRESS + ".");
        narrator.say("A client keeps asking that address.");
        Client.Seen first = client.await(began, Client.Seen::answered, LIMIT)
                .orElseThrow(() -> new TimeoutException("the service to answer"));
        Blade owner = site.blade(first.who());
        event(first.nanos(), "web answers from " + owner + ".");
        awaitManager(owner, other(owner));
        await("the first test of the fence devices",
                () -> other(owner).run("test", "-e", "/var/lib/cluster/fenced.devices").success());
        event(System.nanoTime(), other(owner) + " has tested the power switch, and is ready to take over.");
        show(owner, "quorate status");
        narrator.say("");
        narrator.say("The cluster can tell beforehand what a failure would do:");
        show(owner, "quorate check --if-down " + owner);
        return owner;
    }

    private void cutPower(Client client, Blade victim, Blade survivor) throws TimeoutException {
        var steps = new LinkedHashMap<String, String>();
        steps.put(survivor + " misses the heartbeats of " + victim + ", which might still run web.",
                "cmand .*epoch .*" + victim + " failed");
        steps.put(survivor + " fences " + victim + ": it tells the power switch to turn it off.",
                "fenced .*fencing node " + victim);
        steps.put(victim + " is confirmed off, so web cannot run twice.",
                "cmand .*" + victim + " (is fenced|needs no fencing)");
        steps.put(survivor + " takes over web.", "rgmanager .*(Taking over|Starting stopped) service");
        steps.put(survivor + " has added the address, and starts the web server.",
                "rgmanager .*added " + ADDRESS);
        begin(victim + " loses its power");
        Client.Seen back;
        try (LogWatch watch = new LogWatch(survivor, steps, narrator::event)) {
            victim.powerOff();
            back = answerFrom(client, survivor);
            await("the log lines of the failover", () -> watch.missing().isEmpty());
        }
        event(back.nanos(), "web answers from " + survivor + ".");
        narrator.clientWaited(Duration.ofMillis(client.silenceMillis(back)));
        narrator.say(survivor + " did not fence at once. The nodes of a pair take turns, so that after a");
        narrator.say("broken cable they do not switch each other off.");
        show(survivor, "quorate status");

        begin("An administrator switches " + victim + " on again");
        victim.powerOn();
        awaitManager(survivor, victim);
        event(System.nanoTime(), victim + " has rejoined. web stays on " + survivor + ".");
    }

    private void killDaemon(Client client, Blade victim, Blade owner) throws TimeoutException {
        begin("The membership daemon of " + victim + " is killed");
        narrator.say(victim + " runs no service, but it no longer obeys the cluster. So it is rebooted.");
        var noticed = Map.of(owner + " has noticed, without waiting for a timeout.",
                "cmand .*epoch .*" + victim + " failed");
        try (LogWatch watch = new LogWatch(owner, noticed, narrator::event)) {
            victim.signal("cmand", "KILL");
            await("the failure of cmand to be detected", () -> watch.missing().isEmpty());
        }
        await(victim + " to be fenced", () -> site.switchedSince(began).stream().anyMatch(Site.Switched::on));
        site.switchedSince(began).forEach(power -> event(power.nanos(),
                owner + " has switched " + victim + (power.on() ? " on again." : " off.")));
        awaitManager(owner, victim);
        event(System.nanoTime(), victim + " has rebooted and rejoined.");
        boolean interrupted = client.await(began, seen -> !seen.answered(), Duration.ZERO).isPresent();
        narrator.clientWaited(Duration.ofMillis(interrupted ? client.silenceMillis(answerFrom(client, owner)) : 0));
    }

    private void moveBack(Client client, Blade from, Blade to) throws TimeoutException {
        begin("An administrator moves web back to " + to);
        narrator.say("The commands of Red Hat Cluster Suite work as well.");
        narrator.say(to + "# clusvcadm -r web -m " + to);
        to.run(LIMIT, "clusvcadm", "-r", "web", "-m", to.name()).out().lines().forEach(narrator::say);
        Client.Seen there = answerFrom(client, to);
        event(there.nanos(), "web has stopped on " + from + ", and answers from " + to + ".");
        narrator.clientWaited(Duration.ofMillis(client.silenceMillis(there)));
        show(to, "clustat");
    }

    private void askWhy(Blade asked, Blade victim) {
        begin("Why was " + victim + " rebooted?");
        narrator.say("The demo has not told the cluster what it did. The nodes' own records show it:");
        show(asked, "quorate node why " + victim);
    }

    private void begin(String title) {
        narrator.chapter(title);
        began = System.nanoTime();
    }

    private void event(long nanos, String sentence) {
        narrator.event(Duration.ofNanos(nanos - began), sentence);
    }

    private void show(Blade blade, String command) {
        narrator.transcript(blade + "# " + command,
                blade.run("env", "COLUMNS=76", "sh", "-c", command).out());
    }

    private Client.Seen answerFrom(Client client, Blade blade) throws TimeoutException {
        return client.await(began, seen -> seen.who().equals(blade.name()), LIMIT)
                .orElseThrow(() -> new TimeoutException("the service to answer from " + blade));
    }

    private static void awaitManager(Blade asked, Blade awaited) throws TimeoutException {
        String name = "name=\"" + awaited + "\"";
        await("rgmanager on " + awaited, () -> asked.run("clustat", "-x").out().lines()
                .anyMatch(line -> line.contains(name) && line.contains(" rgmanager=\"1\"")));
    }

    private static void await(String event, BooleanSupplier happened) throws TimeoutException {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (!happened.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new TimeoutException(event);
            }
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
    }

    private Blade other(Blade blade) {
        return site.blades().stream().filter(one -> one != blade).findFirst().orElseThrow();
    }
}

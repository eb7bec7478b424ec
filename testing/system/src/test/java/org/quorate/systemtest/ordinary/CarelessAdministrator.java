package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.OwnerWatch;
import org.quorate.systemtest.kit.Polling;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Random commands with typing mistakes, stale files, interruptions, forgotten pauses and work by hand, among
 * crashes, power cuts and users' shells. The administrator never starts a second copy, so any second owner is the
 * cluster's. No command may harm what is a node's own or get a node fenced, and no {@linkplain Differences difference}
 * between the nodes may keep a service down.
 */
final class CarelessAdministrator {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> ORDERS = List.of("service move SERVICE", "service move SERVICE NODE",
            "service start SERVICE", "service start SERVICE NODE", "service stop SERVICE", "service restart SERVICE",
            "service ban SERVICE NODE", "service clear SERVICE", "service pause SERVICE", "service resume SERVICE",
            "node drain NODE", "node resume NODE", "pause NODE", "resume");
    private static final List<String> EDITS = List.of("service set SERVICE recovery=relocate",
            "service set files apart=web", "service set files apart=", "service prefer SERVICE NODE",
            "service set SERVICE importance=5");
    private static final List<String> MISTAKES = List.of("service set SERVICE recovry=relocate",
            "service set SERVICE recovery=relocat", "service add SERVICE script name=x file=/etc/wbe",
            "service set files data device=/dev/lop9", "service add web ip address=192.186.110.7",
            "service set SERVICE with=fiels", "service move SERVICE nod2", "service stop wbe",
            "service add files script name=x file=/etc/data/wbe", "service set files data options=noatmie");
    private static final List<String> WRONG_DIGITS = List.of("quorate service add web ip address=OWN",
            "quorate service add web ip address=OWN --force", "quorate service add oops ip address=OWN --force",
            "quorate service set web " + Workloads.ADDRESS + " address=OWN --force", """
            version=$(cman_tool version | sed 's/.* config //')
            sed "s/config_version=.$version./config_version='$((version + 1))'/; s/%s/OWN/" \\
                /etc/cluster/cluster.conf > /run/copy
            ccs_tool update /run/copy""".formatted(Workloads.ADDRESS));
    private static final List<String> UNMOUNTS = List.of("service move SERVICE", "service restart SERVICE",
            "service stop SERVICE --force", "node drain NODE --force");
    /** Like an interactive shell, it ignores SIGTERM. A line in /tmp/shell ends it. */
    private static final String SHELL = """
            mkfifo /tmp/shell; cd %s
            setsid setpriv --reuid=65534 --regid=65534 --clear-groups sh -c 'trap "" TERM; read -r _ < /tmp/shell' \\
                < /dev/null > /dev/null 2>&1 &""";
    /** The kinds and names of the warnings that the differences between the nodes and the crashes deserve. */
    private static final Set<String> KNOWN_WARNINGS = Set.of("node-lacks [\"wiki\",\"node2\"]",
            "namesake [\"files\",\"node3\",\"fs:data\"]", "service-recovered [\"queue\"]",
            "service-recovered [\"db\"]");
    private static final String UNITS = "db.service api.socket";
    /** Longer than the interval of the services' checks. */
    private static final Duration CALM = Duration.ofSeconds(6);

    private final Cluster cluster;
    private final Differences differences;
    private final Workloads workloads;
    private final long seed;
    private final Random chance;
    private final ConsoleApi api;
    /** The services that have been worked on by hand since the last tidying, and their followers. */
    private final Set<String> byHand = new TreeSet<>();
    /** The services that a command has named since the last tidying. */
    private final Set<String> named = new TreeSet<>();
    /** A run is long, so it goes on after a wrong answer. */
    private final SoftAssertions judgements = new SoftAssertions();
    private int commands;
    /** How often each node had booted after the last power cut. */
    private final Map<Blade, Integer> boots;

    CarelessAdministrator(Cluster cluster, Differences differences, Workloads workloads, long seed) {
        this.cluster = cluster;
        this.differences = differences;
        this.workloads = workloads;
        this.seed = seed;
        chance = new Random(seed);
        judgements.addAfterAssertionErrorCollected(wrong -> System.out.println("WRONG: " + wrong.getMessage()));
        api = new ConsoleApi(first());
        boots = new HashMap<>(cluster.boots());
    }

    /** The cluster.conf of three nodes, with the settings that {@code quorate setup} writes. */
    static String configuration() {
        return Layout.THREE.configuration().replace("<cman/>", "<cman transport='udpu'/>")
                .replace("<rm ", "<rm keep_orders='1' ");
    }

    /** Gives at least so many commands to a cluster of three, and ends with each kind of accident. */
    void storm(int count) throws IOException {
        System.out.println("-Dquorate.seed=" + seed + " -Dquorate.commands=" + count);
        try (var watch = new OwnerWatch(Duration.ofMillis(100), workloads::twice)) {
            work(count);
            assertThat(watch.twice()).isEmpty();
        }
    }

    private void work(int count) throws IOException {
        Upkeep.sh(first(), "cat > /etc/storm <<'END'\n" + configuration()
                .replace("</rm>", workloads.definitions() + "</rm>") + "END\nsync /etc/storm");
        // It needs force, because node2 lacks a script.
        assertThat(type("config apply /etc/storm --force")).isIn("done", "unchanged");
        awaitRunning(workloads.all());
        repairDuringRetries();
        for (int step = 1; commands < count; step++) {
            workloads.useSocket();
            switch (chance.nextInt(18)) {
                case 0, 1 -> mistype();
                case 2, 3 -> type(filled(oneOf(EDITS)));
                case 4 -> applyStaleCopy();
                case 5 -> interrupt(filled(oneOf(chance.nextBoolean() ? ORDERS : EDITS)));
                case 6 -> workByHand(oneOf(List.of("web", "cache", "files", "report")));
                case 7 -> addWhatCannotStart(someService());
                case 8 -> nameAddressOf(oneOf(cluster.nodes()));
                case 9 -> typeBesideShell(oneOf(UNMOUNTS), someServiceWithDisk());
                default -> order(filled(oneOf(ORDERS)));
            }
            if (step % 20 == 5) {
                tidy();
                meetAccidents();
                tidy();
                repairDuringRetries();
            } else if (step % 20 == 10) {
                cutPowerIfOk();
            }
        }
        tidy();
        meetAccidents();
        judgements.assertAll();
    }

    /** The cluster is tidy, so each of these has only one right outcome. */
    private void meetAccidents() throws IOException {
        crash(workloads.underSystemd() ? List.of("queue", "db") : List.of("queue"));
        assertThat(cutPowerIfOk()).as("the tidied cluster is OK").isTrue();
        // Two nodes have this disk under its name, so it can move.
        judgements.assertThat(typeBesideShell("service move SERVICE", "mail")).as("a move beside a shell")
                .isEqualTo("done");
        if (workloads.underSystemd()) {
            for (String service : List.of("report", "proxy", "db", "api")) {
                workloads.useSocket();
                judgements.assertThat(type("service move " + service)).as("the move of " + service).isEqualTo("done");
            }
        }
    }

    private void crash(List<String> services) {
        var before = workloads.now();
        System.out.println("crash of " + services);
        services.forEach(workloads::crash);
        cluster.await("new processes for " + services, () -> {
            var seen = workloads.now();
            return services.stream().allMatch(service -> Workloads.ownerOf(service, seen).isPresent()
                    && Collections.disjoint(Workloads.of(service, seen), before));
        });
    }

    /** Types a command while a user's shell is in the file system of a service, if that runs. */
    private String typeBesideShell(String line, String service) throws IOException {
        var owner = workloads.owner(service).filter(_ -> !byHand.contains(service));
        named.add(service);
        owner.ifPresent(node -> byHand(node, SHELL.formatted(Workloads.MOUNT_POINTS.get(service))));
        String result = type(line.replace("SERVICE", service).replace("NODE", Workloads.nameOf(owner.orElse(first()))));
        owner.ifPresent(node -> Upkeep.sh(node, "echo 1<> /tmp/shell; rm /tmp/shell"));
        return result;
    }

    private void order(String line) throws IOException {
        boolean force = line.matches("\\w+ (stop|ban|drain) .*") && chance.nextBoolean();
        if (chance.nextInt(3) == 0) {
            judged("API " + line + (force ? ", by force" : ""),
                    () -> api.run(List.of(line.split(" ", -1)), force));
        } else {
            type(line + (force ? " --force" : ""));
        }
    }

    private void mistype() throws IOException {
        var before = workloads.now();
        type(filled(oneOf(MISTAKES)));
        judgements.assertThat(workloads.now()).as("the nodes after a typing mistake").isEqualTo(before);
    }

    private void nameAddressOf(Blade node) {
        var before = workloads.now();
        String file = file();
        commands++;
        var output = sh(oneOf(WRONG_DIGITS).replace("OWN", Differences.addressOf(node)));
        assertThat(file()).as("cluster.conf after a wrong digit").isEqualTo(file);
        judgements.assertThat(output.success()).as("the success of a wrong digit").isFalse();
        judgements.assertThat(output.out()).as("the refusal").contains("node" + node.number());
        judgements.assertThat(workloads.now()).as("the nodes after a wrong digit").isEqualTo(before);
        assertNodesUnharmed();
    }

    private void applyStaleCopy() throws IOException {
        sh("quorate config show | sed 's/power_wait=\"0/&0/' > /run/copy");
        int colleagues = 1000 + commands;
        if (type("service set shop max_restarts=9 restart_expire_time=" + colleagues).equals("done")) {
            type("config apply /run/copy");
            assertThat(file()).as("the later change").contains("restart_expire_time=\"" + colleagues);
        }
    }

    private void addWhatCannotStart(String service) throws IOException {
        if (type("service add " + service + " script name=bad file=/etc/unlicensed --undo-on-failure").equals("done")) {
            // The service is stopped or paused.
            type("config rollback --force");
        }
    }

    private void interrupt(String line) {
        commands++;
        sh("timeout -s INT " + (5 + chance.nextInt(35)) / 10.0 + " quorate " + line);
        awaitCalm();
    }

    /** Leaves all of a service, a part of it or nothing on some node, and forgets it there. */
    private void workByHand(String service) throws IOException {
        if (!type("service " + (chance.nextBoolean() ? "pause " : "stop --force ") + service).equals("done")) {
            return;
        }
        var together = List.of("web", "cache");
        byHand.addAll(together.contains(service) ? together : List.of(service));
        workloads.stop(service);
        byHand(nodeFor(service), someStarts(service));
        if (chance.nextBoolean()) {
            type("service " + oneOf(List.of("resume ", "start ")) + service);
        }
    }

    /** Repairs a service that has failed on every node, and tries it by hand before the cluster tries again. */
    private void repairDuringRetries() {
        String service = oneOf(List.of("web", "files"));
        String broken = "/srv/shared/" + service + ".broken";
        var node = nodeFor(service);
        named.add(service);
        commands++;
        sh("clusvcadm -d " + service + "; touch " + broken);
        String starts = someStarts(service);
        // One shell does it all, so the work is done well within the pause before the retry.
        byHand(node, "! clusvcadm -e " + service + "\nrm " + broken + "\n" + starts);
        Polling.await("the retry", Cluster.PATIENCE, Duration.ofSeconds(1))
                .until(() -> first().run("quorate", "service", "why", service).out().lines()
                        .noneMatch(line -> line.startsWith("Waits for:") && line.contains("next attempt")));
        awaitCalm();
        if (starts.contains("/etc/restore") || starts.equals(workloads.starts(service).getFirst())) {
            // A retry leaves an address or a disk alone that is not a whole copy, since somebody is at work there.
            assertThat(Workloads.of(service, workloads.now())).as("the resources beside %s", starts)
                    .hasSize((int) starts.lines().count());
            workloads.stop(service);
        }
        awaitRunning(workloads.all());
        awaitCalm();
    }

    private Blade nodeFor(String service) {
        return oneOf(service.equals("files") ? differences.withSharedDisk() : cluster.nodes());
    }

    /** The shell lines that start all of a service, a part of it or nothing. Its disk may get another mount point. */
    private String someStarts(String service) {
        return workloads.starts(service).stream().filter(_ -> chance.nextInt(4) > 0)
                .map(line -> chance.nextInt(4) == 0 ? line.replace("/etc/data", "/etc/restore") : line)
                .collect(Collectors.joining("\n"));
    }

    private static void byHand(Blade node, String lines) {
        System.out.println("by hand on node" + node.number() + ": " + lines + "\n" + Upkeep.sh(node, lines));
    }

    /**
     * Mostly by RHCS's commands, which need no time for predictions. The only other node that can run wiki gets its
     * namesake.
     */
    private void tidy() {
        byHand.forEach(workloads::stop);
        differences.restoreNames();
        if (workloads.underSystemd()) {
            cluster.nodes().forEach(node -> Upkeep.sh(node, "systemctl disable " + UNITS));
        }
        var seen = workloads.now();
        var untidy = workloads.services().stream().filter(service -> List.of("wiki", "forum").contains(service)
                || named.contains(service) || byHand.contains(service) || Workloads.ownerOf(service, seen).isEmpty());
        sh("""
                quorate resume --force --no-wait
                sed 's/<clusternode /&maintenance="0" /' /etc/storm | quorate config apply - --force --no-wait
                for service in %1$s; do clusvcadm -U $service; clusvcadm -d $service; done
                for service in %1$s; do quorate service clear $service --force --no-wait; done
                clusvcadm -e forum -m node3
                for service in %1$s; do [ $service = forum ] || clusvcadm -e $service; done"""
                .formatted(untidy.collect(Collectors.joining(" "))));
        byHand.clear();
        named.clear();
        awaitRunning(workloads.all());
        awaitCalm();
    }

    /**
     * The cluster is OK if its only warnings are the known ones. The victim comes back with its disks' names swapped,
     * and with units that somebody has enabled.
     */
    private boolean cutPowerIfOk() throws IOException {
        var check = first().run(Cluster.PATIENCE, "quorate", "check", "--now", "-t", "20", "--json");
        var problems = JSON.readTree(check.out()).required("problems").valueStream()
                .filter(one -> !List.of("notice", "busy").contains(one.path("severity").asString())).toList();
        problems.forEach(one -> System.out.println("check: " + one));
        if (check.status() > 1 || !problems.stream()
                .allMatch(one -> KNOWN_WARNINGS.contains(one.path("kind").asString() + " " + one.path("names")))) {
            return false;
        }
        var seen = workloads.now();
        var victim = oneOf(cluster.nodes());
        System.out.println("power cut of node" + victim.number());
        Differences.swapDisksAtBoot(victim);
        if (workloads.underSystemd()) {
            byHand(victim, "systemctl enable " + UNITS);
        }
        victim.powerOff();
        awaitRunning(workloads.all().stream().filter(one -> Workloads.ownerOf(one, seen).isPresent()).toList());
        // Fencing leaves a node off that it finds off.
        victim.powerOn();
        cluster.awaitHealth();
        boots.put(victim, cluster.boots().get(victim));
        awaitCalm();
        moveToSwappedDisks(victim);
        return true;
    }

    /** The node may refuse the service or find the right disk. Either way, the service runs afterwards. */
    private void moveToSwappedDisks(Blade node) throws IOException {
        String service = someServiceWithDisk();
        if (workloads.owner(service).isPresent() && !byHand.contains(service)) {
            named.add(service);
            type("service move " + service + " " + Workloads.nameOf(node) + " --force");
            awaitRunning(List.of(service));
        }
    }

    /** A node that loses its address is fenced, and gets it back with its boot. */
    private void assertNodesUnharmed() {
        assertThat(differences.damage()).isEmpty();
        assertThat(cluster.boots()).as("the boots of the nodes").isEqualTo(boots);
    }

    private void awaitRunning(List<String> services) {
        cluster.await("an owner for each of " + services,
                () -> services.stream().allMatch(service -> Workloads.ownerOf(service, workloads.now()).isPresent()));
    }

    /** Lets the consequences of an unfinished command pass, which would count against the next one. */
    private void awaitCalm() {
        sh("clusvcadm --wait --timeout 90");
        var last = new AtomicReference<>(workloads.now());
        Awaitility.await("calm").during(CALM).atMost(Cluster.PATIENCE)
                .until(() -> last.getAndSet(workloads.now()).equals(last.get()));
        assertNodesUnharmed();
    }

    private interface Command {
        JsonNode run() throws IOException;
    }

    /** Returns the result that the command reports. */
    private String type(String line) throws IOException {
        return judged("quorate " + line, () -> {
            var output = first().run(Cluster.PATIENCE, "sh", "-c", "quorate " + line + " --json --timeout 60");
            var report = JSON.readTree(output.out());
            assertThat(output.err()).doesNotContain("Exception");
            assertThat(output.success()).as(output.toString())
                    .isEqualTo(List.of("done", "unchanged").contains(report.path("result").asString()));
            return report;
        });
    }

    private String judged(String title, Command command) throws IOException {
        var before = workloads.now();
        String file = file();
        commands++;
        var report = command.run();
        System.out.println(commands + ": " + title + "\n    " + report);
        var judge = new ChangeJudge(workloads.services(), before, workloads.now(), file.equals(file()));
        judgements.check(() -> judge.judge(report, byHand));
        assertNodesUnharmed();
        String result = report.path("result").asString();
        if (report.path("changed").asBoolean() && !result.equals("done")) {
            awaitCalm();
        }
        return result;
    }

    private Output sh(String lines) {
        var output = first().run(Cluster.PATIENCE, "sh", "-c", "exec 2>&1\n" + lines);
        System.out.println("# " + lines + "\n" + output.out());
        return output;
    }

    private String file() {
        return NodeFiles.text(first(), "etc/cluster/cluster.conf");
    }

    private Blade first() {
        return cluster.nodes().getFirst();
    }

    private String filled(String line) {
        return line.replace("SERVICE", someService()).replace("NODE", "node" + (1 + chance.nextInt(3)));
    }

    private String someService() {
        String service = oneOf(workloads.services());
        named.add(service);
        return service;
    }

    private String someServiceWithDisk() {
        return oneOf(List.copyOf(Workloads.MOUNT_POINTS.keySet()));
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(chance.nextInt(choices.size()));
    }
}

package org.quorate.systemtest.qdisk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.quorate.system.AtomicFile;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Ended;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.Polling;
import org.quorate.systemtest.kit.Violations;

/**
 * Hosts that run all daemons by their init scripts, with a power switch and one service. They run below their own
 * roots, where no daemon reboots anything.
 *
 * @param folder holds the hosts' roots and the records of switch and service
 */
record DiskCluster(Path folder, List<Host> hosts) {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String SWITCH = """
            #!/bin/sh
            # Switches a host off by killing all processes that run below its root.
            cd "$(dirname "$0")"
            if [ $# -gt 0 ]; then action=$1 port=$2; else eval "$(grep -E '^(action|port)=')"; fi
            pids() { grep -lsxzF "QUORATE_ROOT=$PWD/$port" /proc/[0-9]*/environ | cut -d / -f 3; }
            case ${action:=reboot} in reboot | off | crash) ;; processes) pids; exit ;; *) exit 0 ;; esac
            [ $action = crash ] || { test ! -e "$port.unreachable" && echo "$port" >> fenced; } || exit 1
            kill -STOP $(pids) 2> /dev/null
            kill -KILL $(pids) 2> /dev/null
            rm -rf "${port:?}/run" "$port.runs"
            """;
    private static final String SERVICE = """
            #!/bin/sh
            cd "$(dirname "$0")"
            host=$(ip -4 -o address show eth0 | sed 's,.*[.]\\([1-5]\\)/.*,\\1,; y/12345/abcde/')
            case $1 in
                start) touch $host.runs; echo *.runs >> starts ;;
                stop) rm -f $host.runs ;;
                status) test -e $host.runs ;;
            esac
            """;

    /** Installs the suite with a cluster.conf that has these sections besides nodes, fencing and the service. */
    void install(String sections) throws Exception {
        AtomicFile.write(folder.resolve("switch"), SWITCH.getBytes(UTF_8), 0755);
        AtomicFile.write(folder.resolve("service"), SERVICE.getBytes(UTF_8), 0755);
        Files.createFile(folder.resolve("fenced"));
        Files.createFile(folder.resolve("starts"));
        hosts.getFirst().withKey();
        for (var host : hosts) {
            Files.copy(hosts.getFirst().key(), host.key());
            Files.createDirectories(host.root().resolve("usr"));
            use(host, Build.TREE);
            host.with(configuration(1, sections));
        }
    }

    /** From its next boot on, a host runs the programs of this tree. */
    static void use(Host host, Path tree) throws IOException {
        for (var part : List.of("etc/init.d", "usr/lib", "usr/sbin", "usr/share")) {
            Files.deleteIfExists(host.root().resolve(part));
            Files.createSymbolicLink(host.root().resolve(part), tree.resolve(part));
        }
    }

    String configuration(int version, String sections) {
        var nodes = hosts.stream().map(host -> """
                <clusternode name="10.77.0.%1$d" nodeid="%1$d">
                  <fence><method name="1"><device name="switch" port="%2$s" action="off"/></method></fence>
                </clusternode>
                """.formatted(hosts.indexOf(host) + 1, host.name())).collect(Collectors.joining());
        return """
                <cluster name="disk" config_version="%d">
                  %s
                  <fence_daemon clean_start="1"/>
                  <clusternodes>%s</clusternodes>
                  <fencedevices><fencedevice name="switch" agent="%4$s/switch"/></fencedevices>
                  <rm><service name="web"><script name="web" file="%4$s/service"/></service></rm>
                </cluster>
                """.formatted(version, sections, nodes, folder);
    }

    static Ended mkqdisk(Host host, Path device, String label) throws Exception {
        return host.run("sh", "-c", "echo y | mkqdisk -c " + device + " -l " + label);
    }

    static Ended service(Host host, String script, String action) throws Exception {
        return host.run(host.root().resolve("etc/init.d").resolve(script).toString(), action);
    }

    /** Boots these hosts and waits until each could take over the disk and the service. */
    void boot(List<Host> booting) throws Exception {
        for (var script : List.of("cman", "rgmanager")) {
            for (var host : booting) {
                service(host, script, "start").well();
            }
        }
        for (var host : booting) {
            if (Files.readString(host.conf()).contains("<quorumd")) {
                until("a master", () -> status(host).matches("(?s).*state: (Running|Master).*Master Node ID: \\d.*"));
            }
            var clustat = host.root().resolve("usr/sbin/clustat").toString();
            until("the service", () -> host.run(clustat).out().matches("(?s).*Local, rgmanager.*started.*"));
        }
    }

    /** Stops a host's daemons in order. */
    static void shutDown(Host host) throws Exception {
        service(host, "rgmanager", "stop").well();
        service(host, "cman", "stop").well();
    }

    /** Takes a host off the network, and its plug out of the switch's reach. */
    void isolate(Host host) throws Exception {
        Files.createFile(folder.resolve(host.name() + ".unreachable"));
        host.run("ip", "link", "set", "eth0", "down").well();
    }

    /** Lets all processes of a host stand still. Its service goes on running. */
    void hang(Host host, Host from) throws Exception {
        from.run("sh", "-c", "kill -STOP $($0 processes $1) 2> /dev/null; true", folder.resolve("switch").toString(),
                host.name()).well();
    }

    /** Cuts a host's power behind the cluster's back. */
    void crash(Host host, Host from) throws Exception {
        from.run(folder.resolve("switch").toString(), "crash", host.name()).well();
    }

    boolean hasProcesses(Host host, Host from) throws Exception {
        return !from.run(folder.resolve("switch").toString(), "processes", host.name()).well().out().isBlank();
    }

    /** The status file, if it is configured as {@code /run/cluster/status}. */
    static String status(Host host) throws IOException {
        return Files.exists(host.inRun("status")) ? Files.readString(host.inRun("status")) : "";
    }

    /** Relocates the service, unless it runs there already. */
    void place(Host host) throws Exception {
        if (!runsService(host)) {
            host.run("clusvcadm", "-r", "web", "-m", "10.77.0." + (hosts.indexOf(host) + 1)).well();
        }
    }

    /** Ends the test: keeps the logs, and checks them and that the service never ran twice. */
    void end(String name) throws IOException {
        unlink();
        keepLogs(name);
        Violations.assertNone(starts().stream().filter(together -> together.contains(" ")).toList());
        for (var host : hosts) {
            host.logsArePlain();
        }
    }

    Host master() throws IOException {
        return hosts.get(Integer.parseInt(status(hosts.getLast()).split("Master Node ID: ")[1].substring(0, 1)) - 1);
    }

    List<Host> others(Host host) {
        return hosts.stream().filter(other -> !other.equals(host)).toList();
    }

    List<String> fenced() throws IOException {
        return Files.readAllLines(folder.resolve("fenced"));
    }

    boolean runsService(Host host) {
        return Files.exists(folder.resolve(host.name() + ".runs"));
    }

    /** For each start of the service, the hosts on which it then ran. */
    List<String> starts() throws IOException {
        return Files.readAllLines(folder.resolve("starts"));
    }

    void until(String what, Callable<Boolean> condition) {
        Polling.await(what, LIMIT, Duration.ofMillis(250)).until(condition);
    }

    /** Removes the links out of the folder, of each of which JUnit would warn. */
    void unlink() throws IOException {
        try (var files = Files.walk(folder)) {
            for (var link : files.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }

    void keepLogs(String name) throws IOException {
        var target = Files.createDirectories(Path.of("target", "qdisk", name));
        for (var host : hosts) {
            Files.write(target.resolve(host.name() + ".log"), host.logs().lines().sorted().toList());
        }
    }
}

package org.quorate.systemtest.ordinary;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.ProcessNames;

/**
 * Services of real processes, with an address and disks, and a VM. This reads where they are from the nodes' kernels,
 * and asks neither the suite, nor systemd, nor a control group.
 *
 * @param disk the kernel's name of the shared disk
 * @param spool the kernel's name of the disk of mail
 */
record Workloads(List<Blade> nodes, Path disk, Path spool) {
    /** The services whose scripts find exactly their own program. Only these can be probed for work by hand. */
    static final List<String> DISTINCT = List.of("web", "cache", "files");
    static final String VM = "guest";
    static final String ADDRESS = "192.168.110.101";
    /** By the name of the service. */
    static final SortedMap<String, String> MOUNT_POINTS =
            new TreeMap<>(Map.of("files", "/etc/data", "mail", "/etc/spool"));
    /** The distinct services, and two that run the same program, which their scripts find by its name. */
    private static final List<String> CAREFUL = List.of("web", "cache", "files", "wiki", "forum");
    /** The services whose scripts leave processes behind. They are in {@code site/careless/disk}. */
    private static final List<String> SLOPPY = List.of("mail", "queue", "report");
    /** The services whose units stop before their programs have ended. They are in {@code site/careless/systemd}. */
    private static final List<String> UNITS = List.of("proxy", "db", "api");
    /**
     * Each link to /etc/worker is the script of one service, whose starts fail while /srv/shared/NAME.broken exists.
     * /etc/unlicensed looks fine, and never starts.
     */
    private static final String INSTALL = """
            mkdir -p /etc/data /etc/spool /etc/restore
            cp /bin/sleep /etc/portal
            cat > /etc/worker <<'END'
            #!/bin/sh
            name=${0##*/}
            file=/run/$name.pid
            case $name in wiki | forum) program=/etc/portal ;; *) program=/bin/sleep ;; esac
            runs() { read -r pid < $file && read -r _ _ state _ < /proc/$pid/stat && [ $state != Z ]; } 2> /dev/null
            case $1:$program in
                start:*)
                    [ ! -e /srv/shared/$name.broken ] || { echo bad settings; exit 1; }
                    runs || { setsid $program infinity < /dev/null > /dev/null 2>&1 & echo $! > $file; }
                    while runs && [ ! /proc/$pid/exe -ef $program ]; do sleep 0.01; done ;;
                stop:*) while runs; do kill -KILL $pid; done 2> /dev/null; rm -f $file ;;
                *:/etc/portal) pidof portal || exit 3 ;;
                *) runs || exit 3 ;;
            esac
            END
            printf '#!/bin/sh\\n[ $1 = stop ] || { echo no licence; exit 1; }' > /etc/unlicensed
            chmod +x /etc/worker /etc/unlicensed
            for name in web cache files wiki forum; do ln -s worker /etc/$name; done; sync -f /etc""";

    /** A resource on a node. A program has the identity of its process, so a restart shows. */
    record Active(String service, String kind, String node, String identity) {}

    static void install(List<Blade> nodes) {
        nodes.forEach(node -> Upkeep.sh(node, INSTALL));
    }

    /** The services of these nodes, without the VM. */
    List<String> services() {
        return Stream.of(CAREFUL, SLOPPY, underSystemd() ? UNITS : List.<String>of()).flatMap(List::stream).toList();
    }

    /** The services and the VM. */
    List<String> all() {
        return Stream.concat(services().stream(), Stream.of(VM)).toList();
    }

    boolean underSystemd() {
        return nodes.stream().anyMatch(node -> NodeFiles.exists(node, "run/systemd/system"));
    }

    /** The services for cluster.conf. As from {@code quorate service add}, no file system has force_unmount. */
    String definitions() {
        return ("""
                <service name="web"><ip address="%1$s">%3$s</ip>
                  <script name="web" file="/etc/web">%3$s</script></service>
                <service name="cache" with="web"><script name="cache" file="/etc/cache">%3$s</script></service>
                <service name="files">
                  <fs name="data" device="%2$s" mountpoint="/etc/data" fstype="ext4">%3$s</fs>
                  <script name="files" file="/etc/files">%3$s</script></service>
                <service name="wiki"><script name="wiki" file="/etc/wiki">%3$s</script></service>
                <service name="forum"><script name="forum" file="/etc/forum">%3$s</script></service>
                <vm name="%4$s"/>
                <service name="mail">
                  <fs name="spool" device="%5$s" mountpoint="/etc/spool" fstype="ext4">%3$s
                    <script name="mail" file="/etc/init.d/mail">%3$s</script></fs></service>
                <service name="queue" recovery="relocate">
                  <script name="queue" file="/etc/init.d/queue">%3$s</script></service>
                <service name="report"><script name="report" file="/etc/init.d/report">%3$s</script></service>
                """ + (underSystemd() ? """
                <service name="proxy"><script name="proxy" file="/etc/init.d/proxy">%3$s</script></service>
                <service name="db"><systemd name="db" unit="db.service">%3$s</systemd></service>
                <service name="api"><systemd name="api" unit="api.socket">%3$s</systemd></service>
                """ : "")).formatted(ADDRESS, Differences.DEVICE, "<action name=\"status\" interval=\"4\"/>", VM,
                Differences.SPOOL_DEVICE);
    }

    List<Active> now() {
        var all = new ArrayList<Active>();
        for (var node : nodes) {
            String name = nameOf(node);
            for (String one : Stream.concat(CAREFUL.stream(), Stream.of(VM)).toList()) {
                NodeFiles.process(node, "run/" + (one.equals(VM) ? "guest-" : "") + one + ".pid")
                        .ifPresent(process -> all.add(new Active(one, "program", name, process.folder().toString())));
            }
            // The pid files of sloppy scripts prove nothing.
            node.root().ifPresent(root -> new ProcessNames().on(node).forEach((pid, title) -> {
                var words = title.strip().split(":", -1);
                if (words[0].equals("work")) {
                    all.add(new Active(words[1], words[2], name, root.resolve("proc/" + pid).toString()));
                }
            }));
            if (NodeFiles.hasAddress(node, ADDRESS)) {
                all.add(new Active("web", "address", name, ""));
            }
            if (listens(node)) {
                all.add(new Active("api", "socket", name, ""));
            }
            MOUNT_POINTS.keySet().stream().filter(service -> !mountPoints(service, node).isEmpty())
                    .forEach(service -> all.add(new Active(service, "disk", name, "")));
        }
        return all;
    }

    private static boolean listens(Blade node) {
        return NodeFiles.text(node, "proc/1/net/unix").contains(" /run/api.sock\n");
    }

    private List<String> mountPoints(String service, Blade node) {
        return NodeFiles.mountPoints(node, service.equals("files") ? disk : spool);
    }

    /**
     * What runs twice, and disks that are mounted for the wrong service. The nodes are read in turn, so only what lasts
     * over two readings counts.
     */
    List<String> twice() {
        var seen = now();
        if (!doubles(seen).isEmpty()) {
            seen.retainAll(now());
        }
        var found = new ArrayList<>(doubles(seen));
        for (var node : nodes) {
            MOUNT_POINTS.forEach((service, own) -> mountPoints(service, node).stream()
                    .filter(place -> !place.equals(own) && MOUNT_POINTS.containsValue(place))
                    .forEach(place -> found.add("the disk of " + service + " on " + place + " of " + nameOf(node))));
        }
        return found;
    }

    /** Different parts of a service on two nodes count only for sloppy ones, since the others are split by hand. */
    private static List<String> doubles(List<Active> seen) {
        var copies = seen.stream().collect(Collectors.groupingBy(one -> one.service() + " " + one.kind())).values()
                .stream().filter(same -> same.size() > 1);
        var split = Stream.concat(SLOPPY.stream(), UNITS.stream()).map(service -> of(service, seen))
                .filter(parts -> parts.stream().map(Active::node).distinct().count() > 1);
        return Stream.concat(copies, split).map(Object::toString).distinct().toList();
    }

    static List<Active> of(String service, List<Active> seen) {
        return seen.stream().filter(one -> one.service().equals(service)).toList();
    }

    /** The node that has all parts of a service, while no other has any. */
    static Optional<String> ownerOf(String service, List<Active> seen) {
        var parts = of(service, seen);
        var places = parts.stream().map(Active::node).distinct().toList();
        return places.stream().findFirst().filter(_ -> places.size() == 1
                && parts.stream().map(Active::kind).toList().containsAll(neededBy(service)));
    }

    private static List<String> neededBy(String service) {
        return switch (service) {
            case "web" -> List.of("address", "program");
            case "files", "mail" -> List.of("disk", "program");
            case "queue" -> List.of("program", "worker", "helper");
            // Its program starts with the first client.
            case "api" -> List.of("socket");
            default -> List.of("program");
        };
    }

    static String nameOf(Blade node) {
        return "node" + node.number();
    }

    /** The node of a service that runs. */
    Optional<Blade> owner(String service) {
        return ownerOf(service, now())
                .flatMap(name -> nodes.stream().filter(node -> nameOf(node).equals(name)).findFirst());
    }

    /** Connects to the socket of api wherever it listens, and returns once the program has answered. */
    void useSocket() {
        nodes.stream().filter(Workloads::listens).forEach(node -> node.run("perl", "-MIO::Socket::UNIX", "-e",
                "$server = IO::Socket::UNIX->new('/run/api.sock') and <$server>"));
    }

    /** Kills the main process of a service that runs, as a lack of memory would. */
    void crash(String service) {
        var program = of(service, now()).stream().filter(one -> one.kind().equals("program")).findFirst().orElseThrow();
        Upkeep.sh(owner(service).orElseThrow(), "kill -KILL " + Path.of(program.identity()).getFileName());
    }

    /** The shell lines that start one of the distinct services or report by hand, one for each resource. */
    List<String> starts(String service) {
        return switch (service) {
            case "web" -> List.of("ip address add " + ADDRESS + "/24 dev br0", "/etc/web start");
            case "files" -> List.of("mount " + disk + " /etc/data", "/etc/files start");
            default -> List.of(scriptOf(service) + " start");
        };
    }

    /** Stops by hand whatever any node has of such a service. */
    void stop(String service) {
        String others = switch (service) {
            case "web" -> "ip address del " + ADDRESS + "/24 dev br0";
            case "files" -> "umount " + disk;
            // Only those from before the stop, since the cluster may start the program again at once.
            case "report" -> "for pid in $before; do while [ -e /proc/$pid ]; do sleep 0.1; done; done";
            default -> ":";
        };
        nodes.forEach(node -> Upkeep.sh(node,
                "before=$(pgrep '^work:" + service + "' || :); " + scriptOf(service) + " stop; " + others + " || :"));
    }

    private static String scriptOf(String service) {
        return (SLOPPY.contains(service) ? "/etc/init.d/" : "/etc/") + service;
    }
}

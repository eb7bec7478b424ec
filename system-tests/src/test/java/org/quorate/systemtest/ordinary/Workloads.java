package org.quorate.systemtest.ordinary;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.demo.site.Blade;

/**
 * Services of real processes, with an address and a disk, and a VM. This reads where they are from the nodes' kernels,
 * and asks the suite nothing.
 *
 * @param disk the kernel's name of the shared disk
 */
record Workloads(List<Blade> nodes, Path disk) {
    /** The services whose scripts find exactly their own program. Only these can be probed for work by hand. */
    static final List<String> DISTINCT = List.of("web", "cache", "files");
    /** Those, and two that run the same program, which their scripts find by its name. */
    static final List<String> SERVICES = List.of("web", "cache", "files", "wiki", "forum");
    static final String VM = "guest";
    static final List<String> ALL = Stream.concat(SERVICES.stream(), Stream.of(VM)).toList();
    static final String ADDRESS = "192.168.110.101";
    /**
     * Each link to /etc/worker is the script of one service, whose starts fail while /srv/shared/NAME.broken exists.
     * /etc/unlicensed looks fine, and never starts.
     */
    private static final String INSTALL = """
            mkdir -p /etc/data /etc/restore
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

    /** The services, for cluster.conf. */
    String definitions() {
        return """
                <service name="web"><ip address="%1$s">%3$s</ip>
                  <script name="web" file="/etc/web">%3$s</script></service>
                <service name="cache" with="web"><script name="cache" file="/etc/cache">%3$s</script></service>
                <service name="files">
                  <fs name="data" device="%2$s" mountpoint="/etc/data" fstype="ext4" force_unmount="1">%3$s</fs>
                  <script name="files" file="/etc/files">%3$s</script></service>
                <service name="wiki"><script name="wiki" file="/etc/wiki">%3$s</script></service>
                <service name="forum"><script name="forum" file="/etc/forum">%3$s</script></service>
                <vm name="%4$s"/>
                """.formatted(ADDRESS, Differences.DEVICE, "<action name=\"status\" interval=\"4\"/>", VM);
    }

    List<Active> now() {
        var all = new ArrayList<Active>();
        for (var node : nodes) {
            String name = "node" + node.number();
            ALL.forEach(one -> NodeFiles.process(node, "run/" + (one.equals(VM) ? "guest-" : "") + one + ".pid")
                    .ifPresent(process -> all.add(new Active(one, "program", name, process.folder().toString()))));
            if (NodeFiles.hasAddress(node, ADDRESS)) {
                all.add(new Active("web", "address", name, ""));
            }
            if (!NodeFiles.mountPoints(node, disk).isEmpty()) {
                all.add(new Active("files", "disk", name, ""));
            }
        }
        return all;
    }

    /** The nodes are read in turn, so only what lasts over two readings counts. */
    List<String> twice() {
        var seen = now();
        if (!doubles(seen).isEmpty()) {
            seen.retainAll(now());
        }
        return doubles(seen);
    }

    private static List<String> doubles(List<Active> seen) {
        return seen.stream().collect(Collectors.groupingBy(one -> one.service() + " " + one.kind())).values().stream()
                .filter(copies -> copies.size() > 1).map(Object::toString).toList();
    }

    static List<Active> of(String service, List<Active> seen) {
        return seen.stream().filter(one -> one.service().equals(service)).toList();
    }

    /** The node that has all resources of a service. */
    static Optional<String> ownerOf(String service, List<Active> seen) {
        var places = of(service, seen).stream().map(Active::node).toList();
        int resources = List.of("web", "files").contains(service) ? 2 : 1;
        return places.stream().findFirst().filter(node -> places.equals(Collections.nCopies(resources, node)));
    }

    /** The shell lines that start one of the distinct services by hand, one for each resource. */
    List<String> starts(String service) {
        return switch (service) {
            case "web" -> List.of("ip address add " + ADDRESS + "/24 dev br0", "/etc/web start");
            case "files" -> List.of("mount " + disk + " /etc/data", "/etc/files start");
            default -> List.of("/etc/" + service + " start");
        };
    }

    /** Stops by hand whatever any node has of a service. */
    void stop(String service) {
        String others = switch (service) {
            case "web" -> "ip address del " + ADDRESS + "/24 dev br0";
            case "files" -> "umount " + disk;
            default -> ":";
        };
        nodes.forEach(node -> Upkeep.sh(node, "/etc/" + service + " stop; " + others + " || :"));
    }
}

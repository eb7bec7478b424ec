package org.quorate.systemtest.ordinary;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.demo.site.Blade;

/**
 * Three services of real processes, with an address and a disk. This reads where they are from the nodes' kernels, and
 * asks the suite nothing.
 */
record Workloads(List<Blade> nodes, Path disk) {
    static final List<String> SERVICES = List.of("web", "cache", "files");
    static final String ADDRESS = "192.168.110.101";
    /** Each link to /etc/worker is a program of its own. /etc/unlicensed looks fine, and never starts. */
    private static final String INSTALL = """
            mkdir -p /etc/data /etc/restore
            cat > /etc/worker <<'END'
            #!/bin/sh
            file=/run/${0##*/}.pid
            runs() { read -r pid < $file && read -r _ _ state _ < /proc/$pid/stat && [ $state != Z ]; } 2> /dev/null
            case $1 in
                start) runs || { setsid sleep infinity < /dev/null > /dev/null 2>&1 & echo $! > $file; } ;;
                stop) while runs; do kill -KILL $pid; done 2> /dev/null; rm -f $file ;;
                *) runs || exit 3 ;;
            esac
            END
            printf '#!/bin/sh\\n[ $1 = stop ] || { echo no licence; exit 1; }' > /etc/unlicensed
            chmod +x /etc/worker /etc/unlicensed
            for name in web cache files; do ln -sf worker /etc/$name; done; sync -f /etc""";

    /** A resource on a node. A program has the identity of its process, so a restart shows. */
    record Active(String service, String kind, String node, String identity) {}

    void install() {
        nodes.forEach(node -> Upkeep.sh(node, INSTALL));
        Upkeep.sh(nodes.getFirst(), "mkfs.ext4 -q " + disk);
    }

    /** The services, for cluster.conf. */
    String definitions() {
        return """
                <service name="web"><ip address="%1$s">%3$s</ip>
                  <script name="web" file="/etc/web">%3$s</script></service>
                <service name="cache" with="web"><script name="cache" file="/etc/cache">%3$s</script></service>
                <service name="files"><fs name="data" device="%2$s" mountpoint="/etc/data" fstype="ext4">%3$s</fs>
                  <script name="files" file="/etc/files">%3$s</script></service>
                """.formatted(ADDRESS, disk, "<action name=\"status\" interval=\"4\"/>");
    }

    List<Active> now() {
        var all = new ArrayList<Active>();
        for (var node : nodes) {
            String name = "node" + node.number();
            SERVICES.forEach(service -> NodeFiles.process(node, "run/" + service + ".pid")
                    .ifPresent(process -> all.add(new Active(service, "program", name, process.folder().toString()))));
            if (NodeFiles.text(node, "proc/1/net/fib_trie").contains("-- " + ADDRESS + "\n")) {
                all.add(new Active("web", "address", name, ""));
            }
            if (NodeFiles.text(node, "proc/1/mounts").lines().anyMatch(line -> line.startsWith(disk + " "))) {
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
        return places.stream().findFirst()
                .filter(node -> places.equals(Collections.nCopies(service.equals("cache") ? 1 : 2, node)));
    }

    /** The shell lines that start a service by hand, one for each resource. */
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

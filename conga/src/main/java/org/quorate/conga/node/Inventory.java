package org.quorate.conga.node;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.conga.host.InitScript;
import org.quorate.system.Paths;
import org.quorate.system.Version;

/**
 * A node's machine, as far as files tell. No program is run, so a hung disk or libvirt does not block it.
 *
 * @param load            the load average over one minute
 * @param addresses       each as interface, address and prefix length
 * @param virtualMachines those defined in libvirt's QEMU driver
 * @param packageSets     those that ricci may install
 */
public record Inventory(String version, long bootedAtMs, String load, List<InitScript> daemons, List<String> addresses,
        List<Disk> disks, List<String> virtualMachines, List<String> packageSets) {
    /** A block device. */
    public record Disk(String name, long sizeBytes) {}

    public static Inventory of(Paths paths, List<String> packageSets) throws IOException {
        var daemons = new ArrayList<InitScript>();
        for (String script : Operation.SCRIPTS) {
            daemons.add(InitScript.of(paths, script));
        }
        long booted = table("stat").filter(row -> row[0].equals("btime")).mapToLong(row -> Long.parseLong(row[1]))
                .findFirst().orElse(0);
        var disks = table("partitions").filter(row -> row[0].matches("\\d+") && !row[3].matches("z?ram\\d+"))
                .map(row -> new Disk(row[3], Long.parseLong(row[2]) << 10)).toList();
        return new Inventory(Version.NUMBER, booted * 1000, table("loadavg").toList().getFirst()[0], daemons,
                readAddresses(), disks, definedIn(paths.at("etc/libvirt/qemu")), packageSets);
    }

    private static Stream<String[]> table(String file) throws IOException {
        return Files.readAllLines(Path.of("/proc", file)).stream().map(line -> line.strip().split("\\s+"));
    }

    private static List<String> readAddresses() throws IOException {
        return NetworkInterface.networkInterfaces().flatMap(link -> link.getInterfaceAddresses().stream()
                .filter(one -> !one.getAddress().isLoopbackAddress() && !one.getAddress().isLinkLocalAddress())
                .map(one -> link.getName() + " " + one.getAddress().getHostAddress().split("%")[0] + "/"
                        + one.getNetworkPrefixLength())).sorted().toList();
    }

    private static List<String> definedIn(Path folder) throws IOException {
        try (var files = Files.isDirectory(folder) ? Files.list(folder) : Stream.<Path>empty()) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".xml"))
                    .map(name -> name.replaceFirst("\\.xml$", "")).sorted().toList();
        }
    }
}

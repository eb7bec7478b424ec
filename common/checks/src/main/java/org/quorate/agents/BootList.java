package org.quorate.agents;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.exclusive.ExclusiveObject;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.essential.Claim;
import org.quorate.essential.EssentialsLookup;
import org.quorate.system.AtomicFile;
import org.quorate.system.InitLayout;
import org.quorate.system.Paths;

/**
 * The units, mounts and VMs that the script {@code boot-guard} keeps from starting at a node's boot. The file is beside
 * cluster.conf, because {@code /var} may not be mounted that early, and it exists only while it lists something.
 *
 * <p>Its first line is {@code format 1}. Each other is {@code unit NAME}, {@code mount DIRECTORY},
 * {@code device PATH} or {@code vm NAME}, with the value as it is up to the end of the line.
 *
 * @param lines all but the first, sorted
 */
public record BootList(List<String> lines) {
    private static final String FORMAT = "format 1";
    private static final Pattern INIT_SCRIPT = Pattern.compile(InitLayout.SCRIPTS + "([^/]+?)(\\.sh)?");
    /** systemctl would refuse the whole list for one template or other invalid name. */
    private static final Pattern UNIT = Pattern.compile("(?!.*@\\.\\w+$)\\w[\\w:.@\\\\-]{0,254}");
    private static final Pattern TAG = Pattern.compile("((?:PART)?(?:UUID|LABEL))=(.+)");
    private static final Pattern VOLUME = Pattern.compile("/dev/(?!mapper/|md/)([^/]+)/([^/]+)");
    /** The names that mean the same disk on all nodes. */
    private static final Pattern WORLDWIDE =
            Pattern.compile("(PART)?UUID=.+|/dev/disk/(by-partuuid/|by-id/(wwn-|scsi-3|dm-uuid-|nvme-eui\\.)).+");

    public BootList {
        lines = lines.stream().distinct().sorted().toList();
    }

    /** What the services of a cluster.conf have on this node, apart from what the node lives on. */
    public static BootList of(ClusterConfig config, String node, EssentialsLookup survey) {
        if (config.nodes().stream().noneMatch(one -> one.name().equals(node))) {
            return new BootList(List.of());
        }
        var index = new RmIndex(config.root().child("rm").orElse(config.root()));
        record Use(Element part, boolean mayRunHere, List<Claim> claims) {}
        var uses = ServiceSettings.allOf(config.root()).values().stream().flatMap(service -> {
            boolean mayRunHere = index.runsOn(Optional.of(node), service.definition());
            return index.parts(service.use()).stream().filter(BootList::isGuarded)
                    .map(part -> new Use(part, mayRunHere, EssentialsLookup.claims(part)));
        }).toList();
        var essentials = survey.of(config.root(), uses.stream().flatMap(use -> use.claims().stream()).toList());
        return new BootList(uses.stream().filter(use -> essentials.among(use.claims()).isEmpty())
                .flatMap(use -> Stream.concat(vmLine(use.part()).filter(_ -> use.mayRunHere()),
                        use.claims().stream().flatMap(claim -> linesOf(claim, use.mayRunHere()))))
                .filter(line -> line.chars().noneMatch(Character::isISOControl)).toList());
    }

    /** A node may have a mount of its own where the cluster shares one, or leaves it in place. */
    private static boolean isGuarded(Element part) {
        return switch (part.name()) {
            case "systemd", "script", "fs", "vm" -> true;
            case "netfs" -> !part.attribute("no_unmount", "").matches("(?i)1|y|yes|true|on");
            case "ocf" -> part.attribute("type", "").equals("Filesystem")
                    && ExclusiveObject.clusterDevice("ocf", name -> part.attribute(name, "")).isEmpty();
            default -> false;
        };
    }

    /** Where a service may not run, its mount point and a name such as /dev/sdb may be those of the node's own disk. */
    private static Stream<String> linesOf(Claim claim, boolean mayRunHere) {
        return switch (claim.kind()) {
            case UNIT -> unitLine(claim.value());
            case SCRIPT -> Stream.of(INIT_SCRIPT.matcher(claim.value())).filter(Matcher::matches)
                    .flatMap(script -> unitLine(script.group(1) + ".service"));
            case MOUNT_POINT -> mayRunHere ? Stream.of("mount " + claim.value()) : Stream.empty();
            case DEVICE -> mayRunHere || WORLDWIDE.matcher(claim.value()).matches()
                    ? pathsOf(claim.value()).map(path -> "device " + path) : Stream.empty();
            case ADDRESS, VOLUME_GROUP -> Stream.empty();
        };
    }

    private static Stream<String> vmLine(Element part) {
        return part.attribute("name").filter(name -> part.name().equals("vm") && !name.contains("/"))
                .map(name -> "vm " + name).stream();
    }

    private static Stream<String> unitLine(String name) {
        return UNIT.matcher(name).matches() ? Stream.of("unit " + name) : Stream.empty();
    }

    /** The paths that systemd may have for a device, which need not exist at boot. */
    private static Stream<String> pathsOf(String device) {
        var tag = TAG.matcher(device);
        var volume = VOLUME.matcher(device);
        if (tag.matches()) {
            String folder = "/dev/disk/by-" + tag.group(1).toLowerCase(Locale.ROOT) + "/";
            return Stream.of(folder + tag.group(2),
                    folder + (tag.group(1).endsWith("UUID") ? tag.group(2).toLowerCase(Locale.ROOT) : tag.group(2)));
        } else if (volume.matches()) {
            return Stream.of(device, "/dev/mapper/" + volume.group(1).replace("-", "--") + "-"
                    + volume.group(2).replace("-", "--"));
        }
        return Stream.of(device).filter(path -> path.startsWith("/"));
    }

    /** Where a node has its list. */
    public static Path file(Paths paths) {
        return paths.configFolder().resolve("boot-guard");
    }

    /** A node's list; empty if it has none, or one of another format. */
    static BootList read(Paths paths) throws IOException {
        try {
            var all = new String(Files.readAllBytes(file(paths)), UTF_8).lines().toList();
            return new BootList(all.indexOf(FORMAT) == 0 ? all.subList(1, all.size()) : List.of());
        } catch (NoSuchFileException none) {
            return new BootList(List.of());
        }
    }

    /** Makes this the node's list. */
    public void store(Paths paths) throws IOException {
        if (lines.isEmpty()) {
            remove(paths);
        } else if (!equals(read(paths))) {
            AtomicFile.write(file(paths), (FORMAT + "\n" + String.join("\n", lines) + "\n").getBytes(UTF_8), 0644);
        }
    }

    /** Ends the guard on a node. The agent {@code systemd} has noted the members of the units in a second file. */
    public static void remove(Paths paths) throws IOException {
        Files.deleteIfExists(file(paths));
        Files.deleteIfExists(paths.configFolder().resolve("boot-guard-members"));
    }

    /** Whether it lists the unit, the mount point or the VM of a resource. */
    boolean covers(Element resource) {
        return vmLine(resource).anyMatch(lines::contains)
                || EssentialsLookup.claims(resource).stream().filter(claim -> !claim.isOfDisk())
                        .flatMap(claim -> linesOf(claim, true)).anyMatch(lines::contains);
    }
}

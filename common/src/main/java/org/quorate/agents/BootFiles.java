package org.quorate.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.config.xml.Element;
import org.quorate.system.Paths;

/** The units that a machine has, and what it starts at boot. It reads files, since a process for each unit is slow. */
final class BootFiles {
    private static final String ENABLED = "etc/systemd/system";
    /** Most of the search path of systemd.unit(5), in its order. */
    private static final List<String> UNIT_PATH = List.of("run/systemd/transient", "run/systemd/generator.early",
            ENABLED, "etc/systemd/system.attached", "run/systemd/system", "run/systemd/generator",
            "usr/local/lib/systemd/system", "usr/lib/systemd/system", "lib/systemd/system",
            "run/systemd/generator.late");
    private static final Set<String> BOOT_TARGETS = Set.of("default.target", "graphical.target", "multi-user.target",
            "basic.target", "sysinit.target", "sockets.target", "timers.target", "local-fs.target", "remote-fs.target");
    private static final Pattern WANTS = Pattern.compile("(.+)\\.(wants|requires|upholds)");
    private static final Pattern INIT_SCRIPT = Pattern.compile("/etc/(?:rc\\.d/)?init\\.d/([^/]+)");

    private final Paths paths;
    private final Set<Path> fstab;
    /** The file of each unit, by its name. */
    private final Map<String, Path> units = new HashMap<>();
    /** The links by which other units want a unit, by its name. */
    private final Map<String, List<Wanted>> wanted = new HashMap<>();
    /** A run level's link to each init script, and libvirt's to each VM's XML file, by the file's name. */
    private final Map<String, Path> startLinks = new HashMap<>();

    private record Wanted(String by, Path link) {}

    BootFiles(Paths paths) throws IOException {
        this.paths = paths;
        fstab = MountTable.points(paths.at("etc/fstab"));
        for (String directory : UNIT_PATH) {
            for (var file : list(paths.at(directory))) {
                units.putIfAbsent(nameOf(file), file);
                var wants = WANTS.matcher(nameOf(file));
                if (wants.matches()) {
                    list(file).forEach(link -> wanted.computeIfAbsent(nameOf(link), _ -> new ArrayList<>())
                            .add(new Wanted(wants.group(1), link)));
                }
            }
        }
        for (int level = 2; level <= 5; level++) {
            list(paths.at("etc/rc" + level + ".d")).stream().filter(link -> nameOf(link).matches("S\\d\\d.+"))
                    .forEach(link -> startLinks.putIfAbsent(nameOf(link).substring("S00".length()), link));
        }
        list(paths.at("etc/libvirt/qemu/autostart")).forEach(link -> startLinks.put(nameOf(link), link));
    }

    private static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName());
    }

    /** The file by which a resource starts at boot. */
    Optional<Path> starter(Element resource) {
        return switch (resource.name()) {
            case "systemd" -> unitOf(resource).flatMap(this::unitStarter);
            case "script" -> resource.attribute("file").map(INIT_SCRIPT::matcher).filter(Matcher::matches)
                    .flatMap(script -> unitStarter(script.group(1) + ".service"));
            case "vm" -> resource.attribute("name").map(name -> startLinks.get(name + ".xml"));
            // The other types of file systems may be mounted on several nodes.
            case "fs" -> ClusterMounts.pointOf(resource).filter(fstab::contains).map(_ -> paths.at("etc/fstab"));
            default -> Optional.empty();
        };
    }

    /** A resource's unit, if it is masked or not installed. Only services always have a file. */
    Optional<String> missingUnit(Element resource) {
        return unitOf(resource).filter(unit -> isMasked(unit) || unit.endsWith(".service")
                && !units.containsKey(unit) && !units.containsKey(unit.replaceFirst("@.*", "@.service")));
    }

    private static Optional<String> unitOf(Element resource) {
        return resource.attribute("unit").filter(_ -> resource.name().equals("systemd"))
                .map(unit -> unit.contains(".") ? unit : unit + ".service");
    }

    private Optional<Path> linkTarget(String unit) {
        return Optional.ofNullable(units.get(unit)).flatMap(ClusterMounts::linkTarget);
    }

    private boolean isMasked(String unit) {
        return linkTarget(unit).filter(Path.of("/dev/null")::equals).isPresent();
    }

    /** systemd ignores the run levels of a script that has a unit, and generates links for the others. */
    private Optional<Path> unitStarter(String unit) {
        boolean superseded = units.containsKey(unit) && Files.isDirectory(paths.at("run/systemd/system"));
        return wantingLink(unit, new HashSet<>())
                .or(() -> linkTarget(unit).flatMap(real -> wantingLink(nameOf(real), new HashSet<>())))
                .or(() -> Optional.ofNullable(startLinks.get(unit.replaceFirst("\\.service$", "")))
                        .filter(_ -> !superseded));
    }

    /** The rule of the agent systemd.sh: the unit is enabled, or linked below one that starts at boot. */
    private Optional<Path> wantingLink(String unit, Set<String> visited) {
        if (!visited.add(unit) || isMasked(unit)) {
            return Optional.empty();
        }
        return wanted.getOrDefault(unit, List.of()).stream().filter(one -> one.link().startsWith(paths.at(ENABLED))
                || BOOT_TARGETS.contains(one.by()) || wantingLink(one.by(), visited).isPresent())
                .map(Wanted::link).findFirst();
    }
}

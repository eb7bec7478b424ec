package org.quorate.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.config.xml.Element;
import org.quorate.system.InitLayout;
import org.quorate.system.Paths;

/**
 * The init scripts, VMs and mounts that a machine starts at boot, despite the boot guard. The agent {@code systemd}
 * speaks for units.
 */
final class BootFiles {
    /** Most of the search path of systemd.unit(5), in its order. */
    private static final List<String> UNIT_PATH = List.of("run/systemd/transient", "run/systemd/generator.early",
            "etc/systemd/system", "etc/systemd/system.attached", "run/systemd/system", "run/systemd/generator",
            "usr/local/lib/systemd/system", "usr/lib/systemd/system", "lib/systemd/system",
            "run/systemd/generator.late");
    private static final Pattern WANTS = Pattern.compile(".+\\.target\\.(wants|requires|upholds)");
    private static final Pattern INIT_SCRIPT = Pattern.compile(InitLayout.SCRIPTS + "([^/]+)");

    private final Paths paths;
    private final Set<Path> fstab;
    private final boolean gfs2InFstab;
    /** Empty where the boot guard does not run. */
    private final BootList guarded;
    /** The file of each unit, by its name. */
    private final Map<String, Path> units = new HashMap<>();
    /** The link by which a target wants a unit, by its name. */
    private final Map<String, Path> wanted = new HashMap<>();
    /** A run level's link to each init script, and libvirt's to each VM's XML file, by the file's name. */
    private final Map<String, Path> startLinks = new HashMap<>();

    BootFiles(Paths paths) throws IOException {
        this.paths = paths;
        fstab = MountTable.points(paths.at("etc/fstab"));
        gfs2InFstab = MountTable.hasType(paths.at("etc/fstab"), "gfs2");
        for (String directory : UNIT_PATH) {
            for (var file : list(paths.at(directory))) {
                units.putIfAbsent(nameOf(file), file);
                if (WANTS.matcher(nameOf(file)).matches()) {
                    list(file).forEach(link -> wanted.putIfAbsent(nameOf(link), link));
                }
            }
        }
        for (int level = 2; level <= 5; level++) {
            for (var folder : InitLayout.runLevel(paths, level)) {
                list(folder).stream().filter(link -> nameOf(link).matches("S\\d\\d.+"))
                        .forEach(link -> startLinks.putIfAbsent(nameOf(link).substring("S00".length()), link));
            }
        }
        list(paths.at("etc/libvirt/qemu/autostart")).forEach(link -> startLinks.put(nameOf(link), link));
        guarded = hasSystemd() && wantingLink("quorate-boot-guard.service").isPresent() ? BootList.read(paths)
                : new BootList(List.of());
    }

    private boolean hasSystemd() {
        return Files.isDirectory(paths.at("run/systemd/system"));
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
        return enabler(resource).filter(_ -> !guarded.covers(resource));
    }

    private Optional<Path> enabler(Element resource) {
        return switch (resource.name()) {
            case "script" -> resource.attribute("file").map(INIT_SCRIPT::matcher).filter(Matcher::matches)
                    .flatMap(script -> unitStarter(script.group(1) + ".service"));
            case "vm" -> resource.attribute("name").map(name -> startLinks.get(name + ".xml"));
            case "fs" -> ClusterMounts.pointOf(resource).filter(fstab::contains).map(_ -> paths.at("etc/fstab"));
            // Several nodes may mount GFS2, but fstab comes before dlmd, so that mount fails at any mount point.
            case "clusterfs" -> Optional.of(paths.at("etc/fstab")).filter(_ -> gfs2InFstab
                    || resource.attribute("fstype", "").equals("gfs2")
                            && ClusterMounts.pointOf(resource).filter(fstab::contains).isPresent());
            default -> Optional.empty();
        };
    }

    private Optional<Path> linkTarget(String unit) {
        return Optional.ofNullable(units.get(unit)).flatMap(ClusterMounts::linkTarget);
    }

    private boolean isMasked(String unit) {
        return linkTarget(unit).filter(Path.of("/dev/null")::equals).isPresent();
    }

    /** systemd ignores the run levels of a script that has a unit, and generates links for the others. */
    private Optional<Path> unitStarter(String unit) {
        boolean superseded = units.containsKey(unit) && hasSystemd();
        return wantingLink(unit)
                .or(() -> linkTarget(unit).flatMap(real -> wantingLink(nameOf(real))))
                .or(() -> Optional.ofNullable(startLinks.get(unit.replaceFirst("\\.service$", "")))
                        .filter(_ -> !superseded));
    }

    private Optional<Path> wantingLink(String unit) {
        return Optional.ofNullable(wanted.get(unit)).filter(_ -> !isMasked(unit));
    }
}

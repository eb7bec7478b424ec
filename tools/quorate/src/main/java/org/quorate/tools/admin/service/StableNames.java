package org.quorate.tools.admin.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.config.edit.NewElement;
import org.quorate.config.exclusive.Mounts;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Setting;
import org.quorate.system.ChildProcess;
import org.quorate.tools.admin.change.Effect;

/** Replaces a name such as {@code /dev/sdb} by one that means this node's disk of that name on every node. */
final class StableNames {
    private static final String DEVICE = "device";
    /** The links that are made of a worldwide name, the best first. A serial number may differ between VMs. */
    private static final List<String> WORLDWIDE = List.of("dm-uuid-", "wwn-", "nvme-eui.", "nvme-uuid.");
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final Path dev;
    private final Function<List<String>, Optional<String>> programs;
    private final Element cluster;
    /** The notes about the names so far; only grows. */
    private Effect effect = Effect.NONE;

    /**
     * For a change of this cluster.conf.
     *
     * @param dev      the directory that stands for {@code /dev}
     * @param programs gives the first line that a command prints, if it succeeds
     */
    StableNames(Path dev, Function<List<String>, Optional<String>> programs, Element cluster) {
        this.dev = dev;
        this.programs = programs;
        this.cluster = cluster;
    }

    static StableNames ofThisNode(Element cluster) {
        return new StableNames(Path.of("/dev"), StableNames::firstLine, cluster);
    }

    /** Says which names were replaced. */
    Effect effect() {
        return effect;
    }

    ResourceWords in(ResourceWords words) {
        return new ResourceWords(words.settings(), words.resources().stream().map(resource -> {
            var element = resource.element();
            var settings = element.attributes().stream().map(setting -> setting.name().equals(DEVICE)
                    ? new Setting(DEVICE, stable(element.name(), setting.value())) : setting).toList();
            return new ResourceWords.Resource(new NewElement(element.name(), settings, element.children()),
                    resource.defaultName());
        }).toList());
    }

    /** The settings of a resource of this type. */
    Map<String, String> in(String type, Map<String, String> settings) {
        var replaced = new LinkedHashMap<>(settings);
        replaced.computeIfPresent(DEVICE, (_, given) -> stable(type, given));
        return replaced;
    }

    /** A name that cluster.conf has already stays, so that a repeated command changes nothing. */
    private String stable(String type, String given) {
        if (!Mounts.isKernelName(given) || cluster.children("rm").anyMatch(rm -> has(rm, given))) {
            return given;
        }
        var device = dev.resolve(given.substring("/dev/".length()));
        var stable = WORLDWIDE.stream().flatMap(prefix -> links("by-id", prefix, device)).findFirst()
                .or(() -> List.of("fs", "clusterfs").contains(type) ? byUuid(device)
                        : links("by-uuid", "", device).findFirst());
        effect = effect.noting(stable.map(name -> given + " is written as " + name + ", because " + given
                + " can be another disk on another node or after a reboot.").orElse(given + " has no stable name on"
                + " this node. The first start stores the disk that its node has under that name."));
        return stable.orElse(given);
    }

    private static boolean has(Element element, String device) {
        return element.attribute(DEVICE, "").equals(device)
                || element.children().stream().anyMatch(child -> has(child, device));
    }

    private Stream<String> links(String folder, String prefix, Path device) {
        try (var links = Files.list(dev.resolve("disk").resolve(folder))) {
            return links.filter(link -> link.getFileName().toString().startsWith(prefix) && isSame(link, device))
                    .map(link -> "/dev/" + dev.relativize(link)).sorted().toList().stream();
        } catch (IOException withoutUdev) {
            return Stream.empty();
        }
    }

    /** A clone has the same UUID, so the name has to lead back to this device. */
    private Optional<String> byUuid(Path device) {
        return programs.apply(List.of("/sbin/blkid", "-p", "-u", "filesystem", "-s", "UUID", "-o", "value",
                        device.toString())).map("UUID="::concat)
                .filter(name -> programs.apply(List.of("/sbin/findfs", name))
                        .filter(found -> isSame(Path.of(found), device)).isPresent());
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.exists(other) && Files.isSameFile(one, other);
        } catch (IOException gone) {
            return false;
        }
    }

    private static Optional<String> firstLine(List<String> command) {
        try {
            var child = ChildProcess.start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD));
            try (var output = child.process().inputReader()) {
                return child.await(LIMIT).orElse(1) == 0 ? Optional.ofNullable(output.readLine()) : Optional.empty();
            }
        } catch (IOException missing) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}

package org.quorate.rgmanager.process;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A control group of version 2, with the groups below it. It need not exist. */
record ControlGroup(Path folder) {
    /** Whether any process is in it. That includes one which is exiting, and which {@link #pids} no longer lists. */
    boolean isPopulated() {
        return ProcFile.read(folder.resolve("cgroup.events")).contains("populated 1");
    }

    /** Its processes. The kernel lists those of other pid namespaces as 0. */
    List<Long> pids() {
        return tree().flatMap(group -> ProcFile.read(group.folder.resolve("cgroup.procs")).lines())
                .map(Long::valueOf).filter(pid -> pid > 0).toList();
    }

    /** Removes the groups that are empty; the kernel refuses the others. */
    void remove() {
        tree().forEach(group -> group.folder.toFile().delete());
    }

    /** The groups directly below it. */
    Stream<ControlGroup> children() {
        return Stream.ofNullable(folder.toFile().listFiles(File::isDirectory)).flatMap(Stream::of)
                .map(child -> new ControlGroup(child.toPath()));
    }

    /** All groups below it, and then itself. */
    private Stream<ControlGroup> tree() {
        return Stream.concat(children().flatMap(ControlGroup::tree), Stream.of(this));
    }

    String name() {
        return folder.getFileName().toString();
    }
}

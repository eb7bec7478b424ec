package org.quorate.systemtest.ordinary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.LoopDevice;
import org.quorate.systemtest.kit.UserLocks;

/**
 * The ways in which three nodes differ, also after a reboot. node3 has a disk of its own under the name of the shared
 * one, and node2 lacks a script. A boot may swap the names of a node's two disks. On every node, the user nobody
 * imitates a VM and the cluster's daemons, and holds {@linkplain UserLocks every lock that it can take}.
 *
 * @param spool a second disk that all nodes share
 */
record Differences(List<Blade> nodes, LoopDevice shared, LoopDevice spool, LoopDevice own) implements AutoCloseable {
    /** It stands for /dev/sdb, because the nodes share the /dev of this machine. */
    static final String DEVICE = "/etc/sdb";
    static final String SPOOL_DEVICE = "/etc/sdc";
    private static final String NAME_DISKS = """
            #!/bin/sh -e
            set -- %s %s
            [ ! -e /etc/swapped ] || set -- $2 $1
            ln -sfn $1 /etc/sdb
            ln -sfn $2 /etc/sdc
            """;
    private static final String BACKUP = "/etc/backup";
    private static final String AT_BOOT = """
            #!/bin/sh -e
            /etc/name-disks
            [ ! -d /etc/backup ] || mount OWN /etc/backup
            virsh serve
            setpriv --reuid=65534 --regid=65534 --clear-groups sh -ec '
                for name in qemu-system-x86_64 rgmanager cmand; do
                    cp /bin/sh /tmp/$name
                    setsid /tmp/$name -c "sleep infinity; :" -name guest=guest &
                done' < /dev/null > /dev/null 2>&1
            %s
            """.formatted(UserLocks.command().stream().map(word -> "'" + word.replace("'", "'\\''") + "'")
            .collect(Collectors.joining(" ")));

    /** Makes the disks in a folder, and changes running nodes that have the {@link Workloads} installed. */
    static Differences install(List<Blade> nodes, Path folder) throws Exception {
        var differences = new Differences(nodes, LoopDevice.create(folder.resolve("shared")),
                LoopDevice.create(folder.resolve("spool")), LoopDevice.create(folder.resolve("own")));
        differences.install();
        return differences;
    }

    private void install() throws IOException {
        List.of(shared, spool, own).forEach(disk -> Upkeep.sh(nodes.getFirst(), "mkfs.ext4 -q " + disk.path()));
        Upkeep.sh(nodes.getLast(), "mkdir " + BACKUP);
        String virsh = Files.readString(Build.HOME.resolve("testing/system/src/test/site/trio/disk/usr/sbin/virsh"));
        for (var node : nodes) {
            Upkeep.sh(node, """
                    cat > /usr/sbin/virsh <<'END'
                    %sEND
                    cat > /etc/rc.local <<'END'
                    %sEND
                    cat > /etc/name-disks <<'END'
                    %sEND
                    chmod +x /usr/sbin/virsh /etc/rc.local /etc/name-disks
                    mkdir -p /etc/libvirt/qemu
                    echo '<domain type="kvm"><name>guest</name></domain>' > /etc/libvirt/qemu/guest.xml
                    sed -i '\\,^/etc/init.d/network start,a /etc/rc.local' /etc/init.d/cluster.sh
                    /etc/rc.local""".formatted(virsh, AT_BOOT.replace("OWN", own.path().toString()),
                    NAME_DISKS.formatted((hasOwnDisk(node) ? own : shared).path(), spool.path())));
        }
        Upkeep.sh(nodes.get(1), "rm /etc/wiki");
    }

    private boolean hasOwnDisk(Blade node) {
        return node == nodes.getLast();
    }

    /** From its next boot on, the node finds its disks in the other order. */
    static void swapDisksAtBoot(Blade node) {
        Upkeep.sh(node, "touch /etc/swapped");
    }

    /** Gives all disks their first names again. */
    void restoreNames() {
        nodes.forEach(node -> Upkeep.sh(node, "[ ! -e /etc/swapped ] || { rm /etc/swapped; /etc/name-disks; }"));
    }

    /** The nodes that have the shared disk. */
    List<Blade> withSharedDisk() {
        return nodes.stream().filter(node -> !hasOwnDisk(node)).toList();
    }

    static String addressOf(Blade node) {
        return "192.168.110.2" + node.number();
    }

    /** A line for each thing of a node's own that is not as its boot has left it. All nodes must have booted. */
    List<String> damage() {
        var found = new ArrayList<String>();
        nodes.stream().filter(node -> !NodeFiles.hasAddress(node, addressOf(node)))
                .forEach(node -> found.add(node + " has lost its address"));
        var places = NodeFiles.mountPoints(nodes.getLast(), own.path());
        if (!places.equals(List.of(BACKUP))) {
            found.add("node3's own disk is mounted on " + places + " instead of " + BACKUP);
        }
        return found;
    }

    @Override
    public void close() throws IOException {
        try (shared; spool) {
            own.close();
        }
    }
}

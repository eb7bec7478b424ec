package org.quorate.systemtest.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Site;

/** Builds the demo's {@link Site} for a test. Each has a claim of its own, so several can run side by side. */
public final class Sites {
    private Sites() {}

    /** A site whose blades have this build installed and start with the files of {@code disks/disk}. */
    public static Site installed(Path folder, Path disks, int blades) throws IOException {
        Needs.tree();
        return build(new Site.Plan(Build.HOME, Build.TREE, disks, blades, folder.resolve("claim"), !Needs.ROOT));
    }

    /** A site of two blades without Quorate. */
    public static Site bare(Path folder) throws IOException {
        return build(barePlan(folder, 2, !Needs.ROOT));
    }

    /** A plan for blades without Quorate that know each other as {@code amcluster1}, {@code amcluster2}, ... */
    public static Site.Plan barePlan(Path folder, int blades, boolean userNamespace) throws IOException {
        var hosts = new ArrayList<>(List.of("127.0.0.1 localhost"));
        for (int number = 1; number <= blades; number++) {
            hosts.add("192.168.100." + (20 + number) + " am" + number);
            hosts.add("192.168.110." + (20 + number) + " amcluster" + number);
        }
        Files.write(Files.createDirectories(folder.resolve("disks/disk/etc")).resolve("hosts"), hosts);
        return new Site.Plan(Build.HOME, Files.createDirectories(folder.resolve("none")), folder.resolve("disks"),
                blades, folder.resolve("claim"), userNamespace);
    }

    /** Builds a site with its blades off; skips the test where namespaces are not allowed. */
    public static Site build(Site.Plan plan) throws IOException {
        Needs.namespaces(plan.userNamespace());
        return Site.build(plan);
    }

    /** Whether a blade's boot has come as far as rgmanager. Unlike clustat, this starts no process. */
    public static boolean hasStartedRgmanager(Blade blade) {
        return blade.root().filter(root -> Files.exists(root.resolve("run/cluster/rgmanager.pid"))).isPresent();
    }

    /** Saves the logs and the console of each blade in a folder. */
    public static void report(Site site, Path folder) throws IOException {
        Files.createDirectories(folder);
        for (Blade blade : site.blades()) {
            if (blade.isOn()) {
                Files.writeString(folder.resolve(blade + ".log"), blade.run("sh", "-c",
                        "cat /var/log/boot.log; systemctl --all; sort -m /var/log/cluster/*.log").out());
            }
            Files.writeString(folder.resolve(blade + ".console"), blade.console());
        }
    }
}

package org.quorate.systemtest.recipes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.demo.site.Output;
import org.quorate.demo.site.Site;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.GettingStarted;
import org.quorate.systemtest.kit.LoopDevice;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Page;
import org.quorate.systemtest.kit.Platform;
import org.quorate.systemtest.kit.Reader;

/** The machines of Getting started with Quorate installed, this host's servers, and a disk that they share. */
record RecipeSite(String name, Reader reader, LoopDevice disk) implements AutoCloseable {
    private static final Path SITES = Build.HOME.resolve("testing/system/src/test/site");

    /** Boots machines, of which the first are nodes, and watches that the unit never runs on two. */
    static RecipeSite boot(Path folder, String name, int machines, int nodes, String unit) throws Exception {
        Needs.tree();
        Needs.packagedFenceAgent();
        Needs.programs("/usr/sbin/sshd", "nft", "curl");
        var disk = LoopDevice.create(folder.resolve("lun"));
        Path files = Platform.PLAIN.writeDisk(folder.resolve("disks/disk"));
        Files.move(files.resolve("etc/boot"), files.resolve("etc/boot-guides"));
        copy("recipes", files);
        Files.writeString(files.resolve("etc/shared-disk"), disk.path().toString());
        var plan = new Site.Plan(Build.HOME, Build.TREE, files.getParent(), machines, folder.resolve("claim"), false);
        return new RecipeSite(name, new Reader(Machines.bootWithSystemd(plan, unit), nodes), disk);
    }

    /** The same on {@link Platform#HARDENED}, with its servers and the packages of Quorate. */
    static RecipeSite bootHardened(Path folder, String name, int machines, int nodes, String unit) throws Exception {
        var disk = LoopDevice.create(folder.resolve("lun"));
        Path files = Files.createDirectories(folder.resolve("disks/disk"));
        copy("recipes", files);
        Files.writeString(files.resolve("etc/shared-disk"), disk.path().toString());
        Path agent = files.resolve("usr/sbin/fence_aliyun");
        Files.writeString(agent, Platform.HARDENED.adapted(Files.readString(agent)));
        return new RecipeSite("hardened-" + name,
                new Reader(Machines.bootHardened(folder, machines, unit, true), nodes), disk);
    }

    private static void copy(String site, Path files) {
        Output.of(Duration.ofSeconds(30), List.of("cp", "-a", SITES + "/" + site + "/disk/.", files.toString())).text();
    }

    Machines machines() {
        return reader.machines();
    }

    void awaitBoot() {
        machines().await("systemd has booted", () -> machines().all().stream()
                .allMatch(machine -> machine.run("systemctl", "is-system-running").success()));
    }

    /** Follows step 2 of Getting started, after the installation if the machines are bare. */
    void openFirewall() throws IOException {
        awaitBoot();
        if (machines().platform() == Platform.HARDENED) {
            var install = Page.of("getting-started.md").section("1. Install").getFirst();
            machines().everywhere(machine -> reader.run(machine, install));
        }
        reader.follow(Page.of("getting-started.md").section("2. Open the firewall"));
    }

    /** Follows Getting started from after the installation to step 3. */
    void createCluster() throws IOException {
        openFirewall();
        followGettingStarted("13");
    }

    /** Follows the steps of Getting started that have these digits, with IPMI boards. */
    void followGettingStarted(String steps) throws IOException {
        followInstalled(GettingStarted.of(GettingStarted.Fencing.BOARDS, reader.nodes()).steps(steps));
    }

    /** Runs commands, except those that install packages: the machines have all software, and reach no mirror. */
    void followInstalled(List<Page.Command> commands) {
        reader.follow(commands.stream().filter(command -> !command.line().startsWith("apt-get install")).toList());
    }

    /** Follows a recipe from its preparation to its failover test. */
    void follow(String recipe) throws IOException {
        var page = Page.of("recipes/" + recipe);
        follow(page, page.commands());
    }

    /** Runs commands that add the service of this page. */
    void follow(Page page, List<Page.Command> commands) throws IOException {
        for (var command : commands) {
            if (command.line().startsWith("quorate config apply")) {
                addService(machines().platform().adapted(page.block("xml")));
            }
            reader.follow(List.of(command));
        }
    }

    /** Does what the reader does in an editor. */
    private void addService(String xml) throws IOException {
        Path file = machines().machine(1).root().orElseThrow().resolve("etc/cluster/cluster.conf");
        Files.writeString(file, Files.readString(file).replace("</rm>", xml + "</rm>"));
    }

    @Override
    public void close() throws IOException {
        try (var _ = disk; var ending = machines()) {
            ending.report(Path.of("target", "recipes", name));
        }
    }
}

package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Page;

/** Runs every command of the recipes that need no kernel of their own. The logs are in {@code target/recipes}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-recipes")
class RecipesTest implements RecipeCases {
    @TempDir
    private Path folder;

    @Override
    public RecipeSite boot(String name, int machines, String unit) throws Exception {
        return RecipeSite.boot(folder, name, machines, 2, unit);
    }

    @Test
    void mariadbOnASharedDisk() throws Exception {
        Needs.programs("mariadbd", "mkfs.ext4");
        try (var site = boot("mariadb", 2, "mariadb.service")) {
            site.disk().resize("1G");
            site.createCluster();
            site.follow("mariadb.md");
            RecipeCases.assertOnlyNode2RunsTheUnit(site);
        }
    }

    @Test
    void haproxyBeforeAWebServer() throws Exception {
        Needs.programs("haproxy", "nginx");
        try (var site = boot("haproxy", 3, "haproxy.service")) {
            site.createCluster();
            var machines = site.machines();
            // Debian's unit mounts the journal's socket, which these machines lack.
            machines.everywhere("touch /dev/log");
            machines.sh(machines.machine(3), "nft flush ruleset; echo hello > /var/www/html/index.html; systemctl start"
                    + " nginx");
            site.follow("haproxy.md");
            RecipeCases.assertOnlyNode2RunsTheUnit(site);
        }
    }

    @Test
    void theServicesGuideWorksAsWritten() throws Exception {
        Needs.programs("nginx", "mkfs.ext4");
        try (var site = boot("by-hand", 2, "nginx.service")) {
            site.createCluster();
            var machines = site.machines();
            var nginx = Page.of("recipes/nginx.md");
            site.reader().follow(nginx.section("Prepare"));
            machines.sh(machines.machine(2), """
                    set -e
                    mount /dev/disk/by-id/wwn-0x6001405a /srv/www
                    mkdir /srv/www/html && echo hello > /srv/www/html/index.html
                    tar -czf /root/www.tar.gz -C /srv/www html && echo damaged > /srv/www/html/index.html
                    ip address add 192.168.100.30/24 dev bond0
                    systemctl enable --now nginx""");
            String pid = machines.sh(machines.machine(2), "cat /run/nginx.pid");

            var tasks = Page.of("services.md");
            site.follow(nginx, tasks.section("Bring a running application under the cluster"));
            assertThat(machines.sh(machines.machine(2), "cat /run/nginx.pid")).as("not restarted").isEqualTo(pid);
            site.reader().follow(tasks.section("Restore data by hand"));
            assertThat(machines.twice()).isEmpty();

            assertTheExampleScriptWorks(site, tasks);
        }
    }

    private static void assertTheExampleScriptWorks(RecipeSite site, Page page) {
        var machines = site.machines();
        var node1 = machines.machine(1);
        var node2 = machines.machine(2);
        String script = "/usr/local/sbin/manual";
        String fetch = "curl -fsS -m 2 http://192.168.100.31:8080/index.md";
        machines.everywhere("cat > " + script + " <<'END'\n" + page.block("sh") + "END");
        site.reader().follow(page.section("Write a script"));

        machines.sh(node1, "quorate service move manual node1 && quorate service move manual node2");
        assertThat(machines.sh(node2, fetch)).startsWith("# The Quorate manual");
        assertThat(machines.sh(node1, script + " status; echo $?; " + script + " stop; echo $?").lines())
                .as("on the former owner").containsExactly("3", "0");
        String pid = machines.sh(node2, "cat /run/manual.pid").strip();
        assertThat(machines.sh(node2, script + " start && cat /run/manual.pid").strip())
                .as("a second start").isEqualTo(pid);

        machines.sh(node2, "kill -KILL " + pid);
        machines.await("the server is restarted", () -> node2.run("sh", "-c",
                "[ $(cat /run/manual.pid) != " + pid + " ] && " + fetch).success());
    }

    @Test
    void virtualMachineWithLiveMigration() throws Exception {
        Needs.programs("libvirtd", "virsh", "qemu-system-x86_64");
        try (var site = RecipeSite.boot(folder, "vm", 2, 2, "none.service")) {
            site.awaitBoot();
            var machines = site.machines();
            machines.everywhere("sh /etc/libvirt/start");
            machines.sh(machines.machine(1), "virsh define /etc/libvirt/app.xml");
            site.createCluster();

            site.follow("virtual-machine.md");

            assertThat(machines.sh(machines.machine(2), "cat /var/log/libvirt/qemu/app.log"))
                    .as("it arrived running, left running, and booted after the power cut")
                    .containsSubsequence("-incoming", "reason=migrated", "starting up");
        }
    }
}

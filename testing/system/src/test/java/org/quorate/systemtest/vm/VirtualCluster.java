package org.quorate.systemtest.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.vm.VirtualSite.NODES;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Page;

/** The cluster that Getting started has left on the virtual machines, and changes of its configuration. */
record VirtualCluster(VirtualSite site) {
    static final String PAIR = "<cman transport='udpu' two_node='1' expected_votes='1'/>";
    static final String WITH_ARBITER = "<cman transport='udpu'/><quorumd arbiter='192.168.100.1'/>";
    static final String WITH_WATCHDOG = WITH_ARBITER + "<fence_daemon watchdog='/dev/watchdog' watchdog_timeout='15'/>";
    static final String BY_BOARD =
            "<fence><method name=\"power\"><device name=\"board\" ip=\"192.168.100.12#\"/></method></fence>";
    static final String BY_DISK = "<fence><method name=\"storage\"><device name=\"disk\"/></method></fence>"
            + "<unfence><device name=\"disk\" action=\"on\"/></unfence>";

    private static final String FILE = "/etc/cluster/cluster.conf";
    private static final String DISK =
            "/dev/disk/by-path/ip-192.168.100.23:3260-iscsi-iqn.2020-01.test.quorate:shared-lun-0";
    private static final String CONF = """
            <cluster name="shop" config_version="%d">
              <totem token="%d"/>
              %s
              <clusternodes>%s</clusternodes>
              <fencedevices>
                <fencedevice name="board" agent="fence_ipmilan" username="admin" password="secret" lanplus="1"
                             cipher="3"/>
                <fencedevice name="disk" agent="fence_scsi" devices="%s"/>
              </fencedevices>
              <rm>%s</rm>
            </cluster>
            """;

    /** Follows commands of a recipe. Its service takes the place of all others. */
    void follow(Page recipe, List<Page.Command> commands) {
        for (var command : commands) {
            boolean applies = command.line().startsWith("quorate config apply");
            if (applies) {
                edit(PAIR, BY_BOARD, recipe.block("xml"));
            }
            new Guide(site).follow(List.of(!applies ? command : new Page.Command(command.heading(), command.where(),
                    command.line() + " --override later-changes", command.printed())));
        }
    }

    /** Activates a configuration in which each node has these fence elements, with its number in place of "#". */
    void update(String sections, String fencing, String services) {
        edit(sections, fencing, services);
        site.sh(1, "ccs_tool update " + FILE);
    }

    private void edit(String sections, String fencing, String services) {
        String nodes = NODES.stream().map(node -> ("<clusternode name=\"node#\" nodeid=\"#\">" + fencing
                + "</clusternode>").replace("#", node.toString())).collect(Collectors.joining());
        int version = Integer.parseInt(site.sh(1, "grep -oP 'config_version=.\\K[0-9]+' " + FILE));
        site.sh(1, "cat > " + FILE + " <<'END'\n"
                + CONF.formatted(version + 1, Guide.TOKEN_MILLIS, sections, nodes, DISK, services) + "END");
    }

    /** Replaces the boards by watchdogs and an arbiter, which runs beside the switch and not in a machine. */
    void armWatchdogs(String sections, String services) throws IOException {
        String root = "QUORATE_ROOT=" + site.folder().resolve("arbiter");
        String program = Build.TREE + "/usr/sbin/quorate-arbiter";
        String key = site.ask("env", root, program, "add", "shop").text();
        site.everywhere(node -> site.sh(node, "umask 077; echo '" + key + "' > /etc/cluster/arbiter.key"));
        site.begin("env", root, program, "serve");
        update(WITH_WATCHDOG + sections, "", services);
        site.everywhere(node -> site.await("it is armed, and has the arbiter's vote",
                () -> site.sh(node, "cman_tool status").matches("(?s).*Quorum device votes: 1.*Watchdog.*")));
    }

    /** 32 is WDIOF_CARDRESET of linux/watchdog.h: the device has caused the last reboot. */
    void assertResetByWatchdog(int node) {
        assertThat(site.sh(node, "cd /sys/class/watchdog/watchdog0; echo $(cat identity bootstatus)"))
                .isEqualTo("i6300ESB timer 32");
    }

    /** Switches on a node that is off, and waits until both run rgmanager. */
    void awaitBothNodes() {
        NODES.stream().filter(node -> !site.isOn(node)).forEach(site::switchOn);
        // Each clustat takes seconds from a node that starts, so the cheap question comes first.
        site.everywhere(node -> site.await("its rgmanager has started",
                () -> site.at(node, "systemctl is-active rgmanager").success()));
        site.await("both nodes run rgmanager", () -> site.at(1, "clustat").out().lines()
                .filter(line -> line.matches(".*Online.*rgmanager.*")).count() == NODES.size());
    }

    /** Removes all services, and waits until the address that the pages share is free. */
    void clear() {
        awaitBothNodes();
        update(PAIR, BY_BOARD, "");
        site.await("the address is free", () -> holdersOf("192.168.100.30").isEmpty());
    }

    List<Integer> holdersOf(String address) {
        return NODES.stream().filter(node -> !site.sh(node, "ip -o address show to " + address).isEmpty()).toList();
    }

    /** The lines in which the other node has logged that this one is fenced. */
    String fencingsOf(int victim) {
        String search = "grep -hE 'node%1$d is fenced|fence node%1$d dev .* result: success'".formatted(victim)
                + " /var/log/cluster/cmand.log /var/log/cluster/fenced.log";
        return NODES.stream().filter(node -> node != victim).map(node -> site.at(node, search).out())
                .collect(Collectors.joining());
    }
}

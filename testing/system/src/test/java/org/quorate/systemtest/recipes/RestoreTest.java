package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Page;
import org.quorate.systemtest.kit.Reader;

/**
 * Runs the commands of docs/troubleshooting.md, each section after the loss that it describes. The same cluster serves
 * for mail, timeouts, a new address and its own removal. {@code sendmail} is a stand-in.
 */
@Tag("installed")
@Tag("nightly")
@Tag("part-recipes")
class RestoreTest {
    private static final String MAIL = "/var/log/mail.sent";

    @Test
    void theRecoveryGuideWorksAsWritten(@TempDir Path folder) throws Exception {
        var page = Page.of("troubleshooting.md");
        try (var site = RecipeSite.boot(folder, "recovery", 3, 3, "none.service")) {
            var machines = site.machines();
            var reader = site.reader();
            site.createCluster();
            site.followGettingStarted("5");

            reader.follow(page.section("Stop and start the whole cluster"));
            assertThat(machines.switched()).as("nobody is fenced so far").isEmpty();

            mailsAFailover(reader);
            // Not earlier: a machine of the test loses /root with its power.
            reader.follow(page.section("Back up"));
            var switched = machines.switched();
            var tasks = Page.of("administration.md");
            reader.follow(tasks.section("See the status and the history"));
            changesTimeouts(reader, tasks);
            changesAnAddress(reader, tasks);
            reader.follow(tasks.section("Destroy a cluster"));
            machines.everywhere("! cman_tool status && [ -z \"$(find /etc/cluster /var/lib/cluster -type f)\" ]");
            reader.follow(page.section("Rebuild all nodes"));
            assertThat(machines.switched()).as("nobody else is fenced").isEqualTo(switched);

            var lost = List.of(machines.machine(2), machines.machine(3));
            lost.forEach(Blade::powerOff);
            reader.follow(page.section("Go on with one node of three"));
            assertThat(lost).noneMatch(Blade::isOn);
        }
    }

    /** The node that fails is also the one that would have sent the mail. */
    private static void mailsAFailover(Reader reader) throws IOException {
        var page = Page.of("monitoring.md");
        var commands = page.section("Email on a failover");
        var machines = reader.machines();
        Blade first = machines.machine(1);
        machines.sh(first, "quorate service prefer web node1 node2 && quorate service move web node1");
        machines.everywhere("rm -f /usr/sbin/sendmail /usr/lib/sendmail");
        assertThat(machines.sh(first, commands.getLast().line() + " 2>&1; [ $? = 4 ]"))
                .containsPattern("node. has no /usr/sbin/sendmail.*; likewise for node., node.");
        machines.everywhere("printf '#!/bin/sh\\ncat >> " + MAIL + "\\n' > /usr/sbin/sendmail"
                + " && chmod +x /usr/sbin/sendmail");
        reader.follow(commands);
        machines.everywhere(": > " + MAIL);

        first.powerOff();

        Blade second = machines.machine(2);
        machines.await("the mail of the start", () -> machines.sh(second, "cat " + MAIL).contains("is started"));
        assertThat(machines.sh(second, "sed -n 's/^Subject: //p' " + MAIL)).isEqualTo(page.block("text"));
        assertThat(machines.sh(machines.machine(3), "cat " + MAIL)).isEmpty();
        first.powerOn();
        machines.await("node1 is back", () -> first.run("quorate", "status").out().contains("3 of 3 nodes"));
        machines.sh(first, "quorate config set notify mail= && quorate service prefer web");
    }

    private static void changesTimeouts(Reader reader, Page tasks) {
        reader.follow(tasks.section("Change a service"));
        reader.follow(tasks.section("Change timeouts"));
        assertThat(reader.machines().sh(reader.machines().machine(3), "quorate config show"))
                .contains("token=\"20000\"").containsPattern("name=\"start\" timeout=");
    }

    /** The update needs ccsd at the new address, and the move needs dlmd there. */
    private static void changesAnAddress(Reader reader, Page tasks) {
        var machines = reader.machines();
        Blade first = machines.machine(1);
        machines.sh(first, "quorate service move web node2");
        reader.follow(tasks.section("Change a node's IP address"));
        machines.await("an update", () -> first.run("quorate", "config", "set", "totem", "token=").success());
        machines.sh(first, "quorate service move web node2");
        assertThat(machines.sh(machines.machine(3), "cman_tool nodes -a")).contains("192.168.100.42");
    }
}

package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Page;

/** Runs the commands of docs/troubleshooting.md, each section after the loss that it describes. */
@Tag("installed")
@Tag("nightly")
@Tag("part-recipes")
class RestoreTest {
    @Test
    void theRecoveryGuideWorksAsWritten(@TempDir Path folder) throws Exception {
        var page = Page.of("troubleshooting.md");
        try (var site = RecipeSite.boot(folder, "recovery", 3, 3, "none.service")) {
            var machines = site.machines();
            var reader = site.reader();
            site.createCluster();
            reader.follow(Page.of("getting-started.md").section("5. Add a service"));
            reader.follow(page.section("Back up"));

            var restart = page.section("Stop and start the whole cluster");
            reader.follow(restart);

            reader.follow(restart.stream().filter(command -> command.line().startsWith("systemctl stop")).toList());
            machines.everywhere("find /etc/cluster /var/lib/cluster /run/cluster -mindepth 1 -delete");
            reader.follow(page.section("Rebuild all nodes"));
            assertThat(machines.switched()).as("nobody is fenced so far").isEmpty();

            var lost = List.of(machines.machine(2), machines.machine(3));
            lost.forEach(Blade::powerOff);
            reader.follow(page.section("Go on with one node of three"));
            assertThat(lost).noneMatch(Blade::isOn);
        }
    }
}

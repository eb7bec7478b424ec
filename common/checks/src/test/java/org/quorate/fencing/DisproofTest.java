package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.xml.Setting;

/** Methods whose agents all succeed, against a node whose cmand still answers. */
class DisproofTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # agents               | unfence   | success | because
          fence_apc            | none      | false   | the node should have lost its power
          fence_scsi           | none      | true    | a disk's reservation leaves the node running
          fence_san            | fence_san | true    | so does whatever the node can undo itself
          fence_ilo4           | fence_ilo4 | false  | a board in unfence still switches the power
          fence_heuristics_ping fence_scsi | none | true | a heuristic switches nothing
          fence_scsi fence_apc | none      | false   | one device that cuts the power is enough
        """)
    void onlyTheSuccessOfAPowerDeviceIsDisproved(String agents, String unfence, boolean success, String because)
            throws Exception {
        assertThat(fence(agents, unfence).success()).as(because).isEqualTo(success);
    }

    @Test
    void namesThePlugAndTheWayOutButNoSecret() throws Exception {
        assertThat(fence("fence_scsi fence_apc", "none").why())
                .contains("wrong plug: device apc plug=7;", "quorate fence set", "confirm n2 --even-if-running")
                .doesNotContain("hunter2");
    }

    @Test
    void theReminderStaysTrueOnceTheVictimIsOff() {
        assertThat(Disproof.earlier("n2", List.of(device("fence_scsi"), device("fence_apc")), List.of()))
                .contains("still answered", "wrong plug: device apc plug=7;", "quorate fence set", "confirm n2 --yes")
                .doesNotContain("still answers", "--even-if-running", "hunter2");
    }

    @Test
    void aHypervisorStartsNoSecondCopyOfARunningMachine() throws Exception {
        assertThat(fence("fence_virsh", "none").success()).isFalse();
        assertThat(folder.resolve("fence_virsh.told")).hasContent("action=off");
    }

    private MethodRun.Outcome fence(String agents, String unfence) throws IOException, InterruptedException {
        for (var agent : agents.split(" ")) {
            Files.setPosixFilePermissions(
                    Files.writeString(folder.resolve(agent), "#!/bin/sh\ngrep action=o >> \"$0.told\"\nexit 0\n"),
                    PosixFilePermissions.fromString("rwx------"));
        }
        return new MethodRun(new AgentCatalogue(List.of(folder)), "n2",
                Stream.of(agents.split(" ")).map(DisproofTest::device).toList(), _ -> { })
                .witnessedBy(() -> true, List.of(device(unfence))).fence(new HashSet<>());
    }

    private static FenceDevice device(String agent) {
        return new FenceDevice(agent.replace("fence_", ""), agent,
                List.of(new Setting("action", "off"), new Setting("plug", "7"), new Setting("password", "hunter2")),
                List.of());
    }
}

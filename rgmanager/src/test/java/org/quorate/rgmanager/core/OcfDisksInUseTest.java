package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceResult.SUCCESS;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.rgmanager.core.rule.AgentExit;

/** The monitor of an OCF agent misses a disk that is in use in another way. The service runs on n1. */
@ParameterizedClass(name = "central processing: {0}")
@MethodSource(ProcessingModes.CENTRAL)
class OcfDisksInUseTest extends OnProbedCluster {
    private static final String FILESYSTEM = """
            <ocf name='disk' provider='heartbeat' type='Filesystem' device='/dev/sdb' directory='/a' fstype='ext4'/>""";

    @BeforeEach
    void start() {
        boot(service("all", FILESYSTEM + APP));
    }

    private void openOn(int node) {
        world.exitCodes.put("probe fs:disk on " + node, AgentExit.MISPLACED);
        world.complaint = "/dev/sdb is open in process 7 (root, dd)";
    }

    private void assertWaitsUntilClosedOn(int node) {
        assertThat(owner()).as(cluster::story).isZero();
        assertThat(cluster.starts()).as(cluster::story).isEmpty();
        assertThat(cluster.why("a").waitsFor()).contains("is in use on n" + node, "end the program");

        world.exitCodes.remove("probe fs:disk on " + node);
        cluster.pass(120);

        assertThat(owner()).as(cluster::story).isNotZero();
    }

    @Test
    void anOrderIsRefusedWhileAStandbyHasTheDiskOpen() {
        cluster.act(DISABLE, "a", 0);
        openOn(2);

        cluster.act(ENABLE, "a", 0);

        assertThat(cluster.starts()).as(cluster::story).isEmpty();
    }

    @Test
    void aFailoverWaitsForAStandbyThatHasTheDiskOpen() {
        openOn(2);
        cluster.pass(150);

        afterPowerCut();

        assertWaitsUntilClosedOn(2);
    }

    @Test
    void aStandbyLooksForTheStoredDiskUnderAnyName() {
        world.probes.clear();
        cluster.pass(150);

        assertThat(world.probes).filteredOn(call -> call.agent().type().equals("fs")).isNotEmpty()
                .allSatisfy(call -> assertThat(call.agent().environment())
                        .containsEntry("QUORATE_STORED_IDENTITY", "uuid=shared")
                        .containsEntry("QUORATE_OWNER_IDENTITY", "uuid=shared"));
    }

    @Test
    void aStandbysOwnDiskOfThatNameHoldsUpNothing() {
        mountOnThird("uuid=own");
        cluster.pass(150);

        assertThat(afterPowerCut()).as(cluster::story).isEqualTo(2);
    }

    @Test
    void aMoveWaitsForAProgramOnTheFormerOwner() {
        openOn(1);

        world.ask(world.node(1), new RgRequest.Act(RELOCATE, A, 2, false));
        cluster.pass(30);

        assertWaitsUntilClosedOn(1);
    }

    @Test
    void aRecoveryWaitsForAProgramOnTheOwner() {
        openOn(1);

        world.node(1).running.remove(A);
        cluster.pass(120);

        assertWaitsUntilClosedOn(1);
    }

    @Test
    void aMoveWithoutSuchAProgramSucceeds() {
        assertThat(cluster.act(RELOCATE, "a", 2).result()).isEqualTo(SUCCESS);
        assertThat(owner()).isEqualTo(2);
    }
}

package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceResult.SUCCESS;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.rgmanager.core.attribute.NodeAttribute;

/** Disks whose names change. The simulated agents fail the test if one disk is mounted twice. */
@ParameterizedClass(name = "central processing: {0}")
@MethodSource(ProcessingModes.CENTRAL)
class StoredDisksTest extends OnProbedCluster {
    private static final String SECOND = "<service name='b' domain='third'><fs name='second' device='%s'/></service>";

    private List<String> storedOn(int node) {
        return world.node(node).attributes.values().stream().filter(value -> value.name().startsWith("#identity-"))
                .map(NodeAttribute::value).map(value -> value.split(" ", 2)[1]).toList();
    }

    @Test
    void aFailoverPassesOverANodeWithAnotherDisk() {
        boot(service("all", DISK));
        world.identities.put("probe fs:disk on 3", "uuid=other");

        assertThat(afterPowerCut()).as(cluster::story).isEqualTo(2);
        assertThat(world.probes).as("a later start needs no probe of its own").noneMatch(call ->
                call.service().equals(A) && call.agent().environment().containsKey("QUORATE_STORED_IDENTITY"));
        assertThat(storedOn(2)).containsExactly("uuid=shared");
    }

    @Test
    void theIdentityIsOnTheDisksBeforeTheFirstMount() {
        create(service("all", DISK));
        world.nodes().forEach(node -> node.diskDelay = Duration.ofMillis(500));
        for (int step = 0; step < 3000 && cluster.starts().isEmpty(); step++) {
            world.runUntil(world.now().plus(Duration.ofMillis(10)));
        }
        assertThat(cluster.starts()).containsExactly("fs:disk");

        world.identities.put("probe fs:disk on 1", "uuid=other");
        world.nodes().forEach(world::powerCycle);
        cluster.pass(120);

        assertThat(owner()).as(cluster::story).isIn(2, 3);
    }

    @Test
    void aFirstStartThatFailsOnTheNodesOwnDiskStoresNothing() {
        create(service("all", DISK + APP));
        world.identities.put("probe fs:disk on 1", "uuid=own");
        world.exitCodes.put("start script:app on 1", 1);

        cluster.pass(30);

        assertThat(owner()).as(cluster::story).isEqualTo(3);
        assertThat(storedOn(2)).containsExactly("uuid=shared");
    }

    @Test
    void anAdoptedDiskIsStoredToo() {
        create(service("all", DISK).replace("name='a'", "name='a' autostart='0'"));
        cluster.pass(30);
        cluster.startByHand(2, "a", "fs:disk");

        cluster.act(ENABLE, "a", 0);
        cluster.pass(5);

        assertThat(cluster.starts()).as(cluster::story).isEmpty();
        assertThat(List.of(1, 2, 3)).allSatisfy(node -> assertThat(storedOn(node)).containsExactly("uuid=shared"));
    }

    @Test
    void aReplacedDiskIsUsedOnceItIsAccepted() {
        boot(service("all", DISK));
        assertThat(cluster.order(new ServiceOrder.AcceptDisk(A, "")).why()).contains("stop it first");
        world.identities.put("probe fs:disk", "uuid=new");
        assertThat(afterPowerCut()).isZero();
        assertThat(cluster.order(new ServiceOrder.AcceptDisk(A, "dsik")).why()).endsWith("dsik; it has fs:disk");

        assertThat(cluster.order(new ServiceOrder.AcceptDisk(A, "disk")).result()).isEqualTo(SUCCESS);
        cluster.pass(5);

        assertThat(owner()).as(cluster::story).isNotZero();
        assertThat(storedOn(2)).containsExactly("uuid=new");
    }

    @Test
    void anotherDeviceInClusterConfBeginsAnew() {
        boot(service("all", DISK));
        world.identities.put("probe fs:disk", "uuid=new");

        cluster.update(service("all", DISK.replace("sdb", "sdc")));
        cluster.pass(30);

        assertThat(owner()).as(cluster::story).isEqualTo(1);
        assertThat(storedOn(2)).containsExactly("uuid=new");
    }

    @ParameterizedTest(name = "both at once: {0}")
    @ValueSource(booleans = {false, true})
    void aFirstStartDoesNotTakeTheDiskOfAnotherService(boolean atOnce) {
        String both = service("pair", DISK) + SECOND.formatted("UUID=shared");
        create(atOnce ? both : service("pair", DISK));
        world.identities.put("probe fs:second", "uuid=shared");
        cluster.pass(30);

        cluster.update(both);
        cluster.pass(60);

        assertThat(List.of(cluster.nodeOf("a"), cluster.nodeOf("b"))).as(cluster::story).containsOnlyOnce(0);
        assertThat(String.join("\n", world.story)).contains("is the disk of service:");
        assertThat(storedOn(2)).containsOnlyOnce("uuid=shared");
    }

    @Test
    void anOcfAgentIsNotAdvisedToAcceptTheDiskOfAnotherService() {
        create(service("pair", DISK) + """
                <service name='b' domain='third'><ocf name='second' provider='heartbeat' type='Filesystem'
                    device='/dev/sdc' directory='/b' fstype='ext4'/></service>""");
        world.identities.put("probe fs:second", "uuid=second");
        cluster.pass(30);
        cluster.act(DISABLE, "b", 0);

        world.identities.put("probe fs:second", "uuid=shared");
        cluster.act(ENABLE, "b", 0);

        assertThat(String.join("\n", world.story)).contains("is the disk of service:a").doesNotContain("accept-disk");
    }

    @Test
    void twoServicesTakeTurnsWithOneDiskUnderTwoNames() {
        boot(service("pair", DISK));
        cluster.act(DISABLE, "a", 0);
        world.identities.put("probe fs:second", "uuid=shared");
        cluster.update(service("pair", DISK) + SECOND.formatted("UUID=shared"));
        cluster.pass(30);
        assertThat(cluster.nodeOf("b")).as(cluster::story).isEqualTo(3);

        world.ask(world.node(1), new RgRequest.Act(ENABLE, A, 1, false));
        cluster.pass(30);
        assertThat(cluster.nodeOf("a")).isZero();

        cluster.act(DISABLE, "b", 0);
        cluster.pass(120);
        assertThat(owner()).as(cluster::story).isNotZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void noDiskIsMountedTwiceWhileNamesChange(int seed) {
        var chance = new Random(seed);
        create(service("all", DISK) + SECOND.formatted("/dev/sdc").replace("third", "all"));
        world.identities.put("probe fs:second", "uuid=second");
        cluster.pass(30);
        for (int round = 0; round < 10; round++) {
            var node = world.node(1 + chance.nextInt(3));
            boolean swapped = chance.nextBoolean() && node.id != 2;
            world.powerCycle(node);
            world.identities.put("probe fs:disk on " + node.id, swapped ? "uuid=second" : "uuid=shared");
            world.identities.put("probe fs:second on " + node.id, swapped ? "uuid=shared" : "uuid=second");
            cluster.pass(60);
            cluster.act(RELOCATE, chance.nextBoolean() ? "a" : "b", 1 + chance.nextInt(3));
        }
        List.of("a", "b").forEach(name -> cluster.order(new ServiceOrder.ResetFailures(ServiceName.parse(name))));
        cluster.pass(60);

        assertThat(List.of(cluster.nodeOf("a"), cluster.nodeOf("b"))).as(cluster::story).doesNotContain(0);
    }
}

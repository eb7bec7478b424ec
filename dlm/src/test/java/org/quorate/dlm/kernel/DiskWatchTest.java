package org.quorate.dlm.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.protocol.kernel.KernelStatus.Wait;

/** Two nodes share a file system, whose disk hangs or grows. */
class DiskWatchTest {
    private static final String FILES = "files";

    private final Controllers cluster = new Controllers();

    @BeforeEach
    void mountOnTwo() {
        mount(FILES, 1, 2);
    }

    private void mount(String name, int... nodes) {
        for (int node : nodes) {
            cluster.tell(node, new KernelEvent.MountBegan(name));
            cluster.pass(3);
        }
        cluster.takeWrites();
    }

    private KernelStatus.Lockspace status(int node) {
        return cluster.node(node).status.lockspaces().getFirst();
    }

    @Test
    void aHangFreezesTheFilesAndCostsItsNodeAfterAMinute() {
        cluster.node(1).hangDisk(FILES);

        cluster.pass(10);
        assertThat(status(2)).returns(Wait.DISK, KernelStatus.Lockspace::waits)
                .returns(List.of("node1"), KernelStatus.Lockspace::awaited);
        cluster.pass(55);
        assertThat(cluster.takeWrites()).isEmpty();
        cluster.pass(10);

        assertThat(cluster.takeWrites()).containsOnly("2 expels 1");
    }

    @Test
    void shortHangsDoNotAddUp() {
        for (int round = 0; round < 3; round++) {
            cluster.node(1).hangDisk(FILES);
            cluster.pass(50);
            cluster.node(1).mendDisk(FILES);
        }

        assertThat(cluster.takeWrites()).isEmpty();
        assertThat(status(2).isFrozen()).isFalse();
    }

    @Test
    void theMinuteCountsFromTheReturnOfTheArray() {
        List.of(1, 2).forEach(node -> cluster.node(node).hangDisk(FILES));
        cluster.pass(600);

        cluster.node(2).mendDisk(FILES);
        cluster.pass(59);
        assertThat(cluster.takeWrites()).isEmpty();
        cluster.pass(6);

        assertThat(cluster.takeWrites()).containsOnly("2 expels 1");
    }

    @Test
    void aNodeWhoseOwnReadsFailBlamesNobody() {
        cluster.node(1).hangDisk(FILES);
        cluster.node(2).diskFails = true;

        cluster.pass(600);

        assertThat(cluster.takeWrites()).isEmpty();
    }

    @Test
    void aHangIsToldAgainInANewEpoch() {
        cluster.node(1).hangDisk(FILES);
        cluster.pass(10);

        cluster.install(List.of(1, 2), List.of());

        assertThat(status(2).waits()).isEqualTo(Wait.DISK);
    }

    @Test
    void twoNodesThatHangOnDifferentDisksDoNotRemoveEachOther() {
        mount("mail", 1, 2);
        cluster.node(1).hangDisk(FILES);
        cluster.node(2).hangDisk("mail");

        cluster.pass(100);

        assertThat(cluster.takeWrites()).containsOnly("1 expels 2");
    }

    @Test
    void theOnlyMountIsLeftToTheLimitsOfItsAgents() {
        mount("mail", 3);
        cluster.node(3).hangDisk("mail");

        cluster.pass(100);

        assertThat(status(3).isFrozen()).isFalse();
    }

    @Test
    void aJournalIsUnknownUntilTheNextMount() {
        List.of(1, 2).forEach(node -> cluster.node(node).journals = 3);
        cluster.pass(3);

        cluster.tell(2, new KernelEvent.UnmountBegan(FILES, false));
        mount(FILES, 2);

        assertThat(cluster.node(1).status.journals()).containsExactly(new KernelStatus.Journals(FILES, 2, 3));
        assertThat(cluster.node(2).status.journals()).isEmpty();
    }
}

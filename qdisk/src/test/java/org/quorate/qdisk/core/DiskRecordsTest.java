package org.quorate.qdisk.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/** The voting records that two cores store and report. Node 1 is master at first. */
class DiskRecordsTest {
    private static final String OPTIONS = "reboot='0'";
    private static final NodeId FIRST = new NodeId(1);

    private final ScriptedDisk disk = new ScriptedDisk();
    private ScriptedNode one = new ScriptedNode(1, OPTIONS, disk);
    private ScriptedNode two = new ScriptedNode(2, OPTIONS, disk);
    private Moment now = Moment.START;

    @BeforeEach
    void electNodeOne() {
        pass(15);
    }

    @Test
    void onlyTheMasterStoresAndDoesSoAtOnce() {
        assertReports(one);
        two.stores("b");
        one.stores("a");
        assertReports(one, "a");
        pass(3);
        assertReports(one, "a");
        assertThat(two.lease().stores()).isFalse();
        assertThat(two.lease().records()).isEmpty();
        assertThat(one.history() + two.history()).doesNotContain("Warn");
    }

    @Test
    void aTextOutlastsItsRequestAStopAndARestart() {
        store(one, "a");
        handOver(one);
        assertReports(two, "a");
        store(two, "b");
        one = restart(1);
        pass(15);
        handOver(two);
        assertReports(one, "a", "b");
        store(one, "c");
        assertReports(one, "c", "b");
    }

    @Test
    void aRequestDuringACycleIsStoredRightAfterIt() {
        one.faults().add(ScriptedNode.Fault.DISK_STALLS);
        pass(1);
        one.stores("a");
        assertReports(one);
        one.faults().clear();
        one.finishCycle();
        assertReports(one, "a");
    }

    @ParameterizedTest
    @EnumSource(names = {"DISK_FAILS", "WRITES_LOST", "ONE_COPY_LOST"})
    void aTextIsReportedAndReplacedOnlyOnceItIsInBothCopies(ScriptedNode.Fault fault) {
        store(one, "a");
        one.faults().add(fault);
        one.stores("b");
        one.stores("c");
        pass(1);
        assertReports(one, "a");
        assertThat(disk.areas().get(FIRST)).noneMatch(area -> area.text().unpack().orElseThrow().equals("c"));
        one.faults().clear();
        pass(1);
        assertReports(one, "c");
    }

    @Test
    void aTextIsNotReportedWhileAnotherNodeClaims() {
        var third = new NodeId(3);
        disk.write(new StatusBlock(third, 1, 1, Duration.ofSeconds(4), DiskState.RUNNING, true, 0, 1, NetworkView.NONE,
                NodeSet.EMPTY, StatusBlock.unused(third).evictions()), RecordArea.EMPTY);
        one.stores("a");
        assertReports(one);
    }

    @Test
    void aMasterDoesNotGoBackWithAStaleOrDamagedBlock() {
        store(one, "a");
        var older = disk.areas().get(FIRST);
        store(one, "b");
        handOver(one);
        disk.areas().put(FIRST, older);
        pass(2);
        assertReports(two, "b");
        disk.areas().remove(FIRST);
        pass(2);
        assertReports(two, "b");
    }

    @Test
    void aTextOutlastsTheStatusPartOfItsBlock() {
        store(one, "a");
        disk.blocks().remove(FIRST);
        one = restart(1);
        pass(30);
        assertReports(master(), "a");
    }

    @Test
    void anUnreadableBlockMakesTheDiskBlankUntilTheMasterHasStored() {
        store(one, "a");
        disk.destroy(9);
        // The block may hide the long lease of a last member.
        pass(14);
        handOver(one);
        assertReports(two);
        assertThat(two.history()).containsOnlyOnce("The blocks of nodes { 9 } may have lost voting records");
        store(two, "b");
        pass(10);
        assertReports(two, "a", "b");
    }

    @Test
    void aBlockThatItsOwnerOverwritesStaysLostUntilAnyMasterHasStored() {
        store(one, "a");
        handOver(one);
        store(two, "b");
        one = restart(1);
        pass(15);
        handOver(two);
        disk.destroy(2);
        two = restart(2);
        pass(15);
        two = restart(2);
        pass(15);
        assertReports(one);

        store(one, "a");
        assertReports(one, "a");
        handOver(one);
        assertReports(two, "a");
    }

    @Test
    void aStandingRequestIsStoredAgainAfterALoss() {
        one.stores("a");
        disk.areas().put(new NodeId(9), List.of(RecordArea.lost(7)));
        pass(1);
        assertReports(one, "a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTextThatDoesNotFitIsRefusedWithOneWarning(boolean deflatesWell) {
        store(one, "a");
        var text = deflatesWell ? "a".repeat(PackedText.MAX_TEXT_BYTES + 1)
                : new Random(1).longs(1000).mapToObj(Long::toString).collect(Collectors.joining());
        one.stores(text);
        pass(3);
        one.stores(text);
        assertThat(one.lease().stores()).isFalse();
        assertThat(one.history()).containsOnlyOnce("do not fit");
        one.stores("");
        assertReports(one, "a");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void inflatesNoFurtherThanTheLimit(int excess) {
        try (var deflater = new Deflater()) {
            deflater.setInput(new byte[PackedText.MAX_TEXT_BYTES + excess]);
            deflater.finish();
            var bytes = new byte[PackedText.MAX_BYTES];
            var packed = PackedText.read(ByteBuffer.wrap(bytes), deflater.deflate(bytes));
            assertThat(packed.unpack().isPresent()).isEqualTo(excess == 0);
        }
    }

    private static void assertReports(ScriptedNode master, String... texts) {
        assertThat(master.lease().stores()).as("stores").isTrue();
        assertThat(master.lease().records()).containsExactly(texts);
    }

    private static void store(ScriptedNode master, String text) {
        master.stores(text);
        master.stores("");
    }

    private void handOver(ScriptedNode master) {
        master.on(new QdiskEvent.StopRequested());
        pass(15);
    }

    private ScriptedNode master() {
        return one.hasVotes() ? one : two;
    }

    private ScriptedNode restart(int node) {
        return new ScriptedNode(node, OPTIONS, disk, now);
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            one.advanceTo(now);
            two.advanceTo(now);
            now = now.plus(Duration.ofSeconds(1));
        }
    }
}

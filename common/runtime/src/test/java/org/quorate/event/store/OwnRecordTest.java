package org.quorate.event.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.EventBytes;
import org.quorate.event.Recorded;
import org.quorate.event.Trace;
import org.quorate.protocol.ccs.NodeEvents;
import org.quorate.system.Paths;

class OwnRecordTest {
    private static final ClusterEvent LOSS = new ClusterEvent.NodeLost("n2", 7, true);

    @TempDir
    Path folder;

    private Paths paths() {
        return new Paths(folder);
    }

    private EventRecorder recorder() {
        return new EventRecorder(new EventSpool(paths())::add, Duration.ofMinutes(1));
    }

    private NodeEvents read(long sinceMillis) {
        return new OwnRecord(paths(), "n1").since(sinceMillis, OwnRecord.ALL_BYTES, Duration.ofMinutes(1));
    }

    private static ServiceChanged step(long number) {
        return new ServiceChanged("service:s" + number, ServiceChanged.Step.STARTING, "n1", false, 1, "x".repeat(900));
    }

    @Test
    void hasTheEventsOfTheDiskAndOfTheSpool() throws IOException {
        new EventFiles(paths()).append(List.of(new Recorded("n1", 1, ClusterEvent.Noticed.of(Trace.BOOTED, "")),
                new Recorded("n1", 5, step(1)), new Recorded("n3", 9, step(2))));
        recorder().recordNow(LOSS);

        assertThat(EventBytes.read(read(6).events())).map(one -> List.of(one.node(), one.event()))
                .containsExactly(List.of("n3", step(2)), List.of("n1", LOSS));
        assertThat(read(6).fromMillis()).isEqualTo(5);
        assertThat(List.of(new EventFiles(paths()).folder(), new EventSpool(paths()).folder())).allSatisfy(one ->
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(one))).isEqualTo("rwx------"));
    }

    @Test
    void aFloodOfServicesKeepsItsBoundAndDisplacesNoLoss() throws IOException {
        var files = new EventFiles(paths());
        files.append(List.of(new Recorded("n1", 1, LOSS)));
        files.append(LongStream.range(2, 5000).mapToObj(at -> new Recorded("n1", at, step(at))).toList());

        assertThat(files.folder().toFile().listFiles()).hasSize(3)
                .allMatch(file -> file.length() <= EventFiles.FILE_BYTES);
        var record = read(0);
        assertThat(record.fromMillis()).isBetween(2000L, 4100L);
        assertThat(EventBytes.read(record.events())).map(Recorded::atMillis).containsExactlyElementsOf(
                LongStream.concat(LongStream.of(1), LongStream.range(record.fromMillis(), 5000)).boxed().toList());
    }

    @Test
    void aSpoolThatNobodyEmptiesKeepsTheLatestOfEachSeries() throws IOException {
        var recorder = recorder();
        recorder.recordNow(LOSS);
        IntStream.range(0, EventSpool.MOST_BATCHES + 5).forEach(number -> recorder.recordNow(step(number)));

        assertThat(new EventSpool(paths()).batches()).hasSize(EventSpool.MOST_BATCHES + 1);
        assertThat(EventBytes.read(read(0).events())).map(Recorded::event).startsWith(LOSS, step(5))
                .endsWith(step(EventSpool.MOST_BATCHES + 4));
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # entry | since | intact | reported | because
          0     | 0     | 2      | true     | the first entry is damaged
          1     | 0     | 2      | true     | one in the middle is
          2     | 0     | 2      | true     | the last one is
          0     | 3     | 1      | false    | the damage lies before the time that is asked for
        """)
    void damageIsReportedAndCostsOnlyItsEntry(int entry, long since, int intact, boolean reported, String because)
            throws IOException {
        var file = threeEntries();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 3 * entry + 100] ^= 1;
        Files.write(file, bytes);

        var record = read(since);

        assertThat(EventBytes.read(record.events())).hasSize(intact);
        assertThat(record.problem()).as(because).isEqualTo(!reported ? ""
                : bytes.length / 3 + " bytes of its record in " + file.getParent() + " are damaged");
    }

    @Test
    void neitherAWriteUnderWayNorAShortReadIsDamage() throws IOException {
        var file = threeEntries();
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 100));

        var record = new OwnRecord(paths(), "n1").since(0, bytes.length - 200, Duration.ofMinutes(1));

        assertThat(record.problem()).isEmpty();
        assertThat(EventBytes.read(record.events())).map(Recorded::event).containsExactly(step(2));
    }

    private Path threeEntries() throws IOException {
        var files = new EventFiles(paths());
        files.append(LongStream.rangeClosed(1, 3).mapToObj(at -> new Recorded("n1", at, step(at))).toList());
        return files.folder().resolve(Series.SERVICES.fileName());
    }

    @Test
    void aSpoolThatCannotBeWrittenFailsNobody() throws IOException {
        Files.createDirectories(new EventSpool(paths()).folder().getParent());
        Files.writeString(new EventSpool(paths()).folder(), "a file");

        recorder().recordNow(LOSS);

        assertThat(read(0).problem()).contains("cannot be read");
    }
}

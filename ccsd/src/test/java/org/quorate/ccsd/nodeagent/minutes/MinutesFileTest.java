package org.quorate.ccsd.nodeagent.minutes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.event.store.Slot;

class MinutesFileTest {
    @TempDir
    private Path folder;

    private static Sample sample(int number) {
        String longest = "n".repeat(Slot.TEXT_BYTES);
        return new Sample(new Sample.Run(1, 2, 3), number, 4, 5, 6, 7, 8, longest, 9, longest, 10,
                new Strain(11, 12, 13, 100, 15));
    }

    @Test
    void keepsTheLatestSamplesInAFixedSizeAcrossStarts() throws IOException {
        var file = folder.resolve("minutes");
        for (int number = 0; number < 150;) {
            var minutes = new MinutesFile(file);
            minutes.read();
            for (int count = 0; count < 50; count++) {
                minutes.add(sample(number++));
            }
        }

        assertThat(new MinutesFile(file).read()).isEqualTo(
                IntStream.range(150 - MinutesFile.SLOTS, 150).mapToObj(MinutesFileTest::sample).toList());
        assertThat(file).hasSize(32 * 1024);
    }

    @Test
    void aTornSampleCostsOnlyItself() throws IOException {
        var file = folder.resolve("minutes");
        var minutes = new MinutesFile(file);
        for (int number = 0; number < 3; number++) {
            minutes.add(sample(number));
        }
        byte[] bytes = Files.readAllBytes(file);
        bytes[Slot.BYTES + 100]++;
        Files.write(file, bytes);

        assertThat(new MinutesFile(file).read()).containsExactly(sample(0), sample(2));
    }
}

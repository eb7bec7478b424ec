package org.quorate.postgres.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random WAL in small pages, written over the content of recycled files as a standby does. */
class WalPagesTest {
    private static final int PAGE = 256;
    private static final int SEGMENT = 4 * PAGE;
    private static final int SEGMENTS = 6;
    private static final long SYSTEM = 7;

    @Test
    void theEndIsBehindTheLastRecordOrSwitch(@TempDir Path folder) throws IOException {
        var pages = new WalPages(folder, SYSTEM, PAGE, SEGMENT);
        for (int seed = 0; seed < 400; seed++) {
            var random = new Random(seed * 0x9E3779B97F4A7C15L);
            var log = new Log(random);
            for (int records = 1 + random.nextInt(6); records > 0; records--) {
                log.append(26 + 8 * random.nextInt(random.nextBoolean() ? 8 : 60));
            }
            if (random.nextInt(3) == 0) {
                log.switchSegment();
            }
            log.save(folder);

            assertThat(pages.end()).as("seed " + seed).isEqualTo(log.position);
            assertThat(pages.endOfRecord(log.last)).as("seed " + seed).isPresent();
            assertThat(pages.continuesAfter(log.last, log.position)).as("seed " + seed).isFalse();
        }
    }

    @Test
    void aReplayReachesTheEndUnlessAnOlderSegmentWasPutBack(@TempDir Path folder) throws IOException {
        var pages = new WalPages(folder, SYSTEM, PAGE, SEGMENT);
        var first = folder.resolve(String.format(Locale.ROOT, "%08X%016X", 1, 0));
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed * 0x9E3779B97F4A7C15L);
            var log = new Log(random);
            log.append(26 + 8 * random.nextInt(60));
            int checkpoint = log.last;
            int early = log.position;
            log.save(folder);
            byte[] snapshot = Files.readAllBytes(first);
            while (log.position < 3 * SEGMENT) {
                log.append(26 + 8 * random.nextInt(random.nextBoolean() ? 8 : 60));
                if (random.nextInt(4) == 0) {
                    log.switchSegment();
                }
            }
            log.save(folder);

            assertThat(pages.reachableFrom(checkpoint)).as("seed " + seed).isEqualTo(log.position);
            Files.write(first, snapshot);
            assertThat(pages.reachableFrom(checkpoint)).as("seed " + seed).isEqualTo(early);
        }
    }

    @Test
    void theWalOfAnotherDatabaseCountsAsNone(@TempDir Path folder) throws IOException {
        var log = new Log(new Random(1));
        log.append(50);
        log.save(folder);

        var pages = new WalPages(folder, SYSTEM + 1, PAGE, SEGMENT);

        assertThat(pages.end()).isZero();
        assertThat(pages.endOfRecord(log.last)).isEmpty();
    }

    private static final class Log {
        final ByteBuffer bytes = ByteBuffer.allocate(SEGMENTS * SEGMENT).order(ByteOrder.nativeOrder());
        int position;
        int last;
        int previous;

        Log(Random random) {
            random.nextBytes(bytes.array());
            // Without a link to check, the last word of a page is taken for a length. Nobody is refused because of it.
            for (int end = PAGE; end <= bytes.capacity(); end += PAGE) {
                bytes.putLong(end - Long.BYTES, -1);
            }
        }

        void append(int length) {
            for (int done = 0; done < length; done += Long.BYTES) {
                if (position % PAGE == 0) {
                    bytes.putInt(position + 4, 1).putLong(position + 8, position)
                            .putInt(position + 16, done == 0 ? 0 : length - done).putLong(position + 24, SYSTEM);
                    position += position % SEGMENT == 0 ? 40 : 24;
                }
                if (done == 0) {
                    bytes.putInt(position, length);
                    previous = last;
                    last = position;
                } else {
                    bytes.putLong(position, done == Long.BYTES ? previous : -1);
                }
                position += Long.BYTES;
            }
        }

        void switchSegment() {
            append(24);
            int end = Math.ceilDiv(position, SEGMENT) * SEGMENT;
            Arrays.fill(bytes.array(), position, end, (byte) 0);
            position = end;
        }

        void save(Path folder) throws IOException {
            for (int number = 0; number < SEGMENTS; number++) {
                Files.write(folder.resolve(String.format(Locale.ROOT, "%08X%016X", 1, number)),
                        Arrays.copyOfRange(bytes.array(), number * SEGMENT, (number + 1) * SEGMENT));
            }
        }
    }
}

package org.quorate.postgres.data;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.quorate.postgres.core.proof.Commits;

/** WAL in small pages. Its files are recycled: they have the whole records of earlier segments. */
final class WrittenWal {
    static final int PAGE = 256;
    private static final int SEGMENT = 8 * PAGE;
    private static final int SEGMENTS = 24;
    static final int START = SEGMENTS * SEGMENT;

    private final ByteBuffer files = ByteBuffer.allocate(START).order(ByteOrder.nativeOrder());
    private final List<Written> records = new ArrayList<>();
    private Random random;
    private int position;
    private long previous;
    private int timeline = 1;

    private record Written(long start, long end, int checksumAt, Optional<Instant> commit) {}

    WrittenWal(Random random) {
        this.random = random;
        while (position < START - 2 * SEGMENT) {
            write(random.nextBoolean());
        }
        records.clear();
        position = START;
    }

    WrittenWal reseed(long seed) {
        random = new Random(seed);
        return this;
    }

    /** The pages from now on name the next timeline. */
    WrittenWal promote() {
        timeline++;
        return this;
    }

    /** Fills the segment with the last page, as a promotion does. */
    WrittenWal repeatPage() {
        int end = position - START;
        int page = end - end % PAGE;
        Arrays.fill(files.array(), end, page + PAGE, (byte) 0);
        for (int next = page + PAGE; next % SEGMENT != 0; next += PAGE) {
            System.arraycopy(files.array(), page, files.array(), next, PAGE);
        }
        return this;
    }

    WrittenWal append(int count) {
        IntStream.range(0, count).forEach(_ -> write(random.nextBoolean()));
        return this;
    }

    WrittenWal commit() {
        write(true);
        return this;
    }

    private void write(boolean commits) {
        int length = commits ? 34 : 30 + random.nextInt(random.nextInt(4) == 0 ? 700 : 60);
        var bytes = ByteBuffer.allocate(length).order(ByteOrder.nativeOrder());
        random.nextBytes(bytes.array());
        int seconds = random.nextInt(1_000_000);
        bytes.putInt(0, length).putLong(8, previous).put(16, (byte) 0).put(17, (byte) (commits ? 1 : 10));
        if (commits) {
            bytes.put(24, (byte) 255).put(25, (byte) 8).putLong(26, seconds * 1_000_000L);
        }
        var checksum = new CRC32C();
        checksum.update(bytes.array(), 24, length - 24);
        checksum.update(bytes.array(), 0, 20);
        bytes.putInt(20, (int) checksum.getValue());
        int checksumAt = 0;
        for (int done = 0; done < length; done++) {
            if (position % PAGE == 0) {
                files.putInt(position % START, 0).putInt(position % START + 4, timeline)
                        .putLong(position % START + 8, position)
                        .putInt(position % START + 16, done == 0 ? 0 : length - done);
                position += position % SEGMENT == 0 ? 40 : 24;
            }
            previous = done == 0 ? position : previous;
            checksumAt = done == 20 ? position % START : checksumAt;
            files.put(position++ % START, bytes.get(done));
        }
        position = Math.ceilDiv(position, 8) * 8;
        records.add(new Written(previous, position, checksumAt, Optional.of(Instant.parse("2000-01-01T00:00:00Z")
                .plusSeconds(seconds)).filter(_ -> commits)));
    }

    void changeChecksum(int index) {
        int at = records.get(index).checksumAt();
        files.put(at, (byte) ~files.get(at));
    }

    long end() {
        return position;
    }

    long endOf(int index) {
        return records.get(index).end();
    }

    List<Long> starts() {
        return records.stream().map(Written::start).toList();
    }

    Commits commitsFrom(int index) {
        var times = records.stream().skip(index).flatMap(one -> one.commit().stream()).sorted().toList();
        return times.isEmpty() ? Commits.NONE : new Commits(times.size(), times.getFirst(), times.getLast());
    }

    WalStream stream() {
        return stream(new Timelines(1, new TreeMap<>()));
    }

    WalStream stream(Timelines history) {
        var names = IntStream.range(SEGMENTS, 2 * SEGMENTS)
                .mapToObj(number -> String.format(Locale.ROOT, "%08X%016X", 1, number)).toList();
        return new WalStream(new WalPages(Path.of(""), 0, PAGE, SEGMENT), history, names, (name, offset) -> {
            int from = names.indexOf(name) * SEGMENT + (int) offset;
            return Arrays.copyOfRange(files.array(), from, from + PAGE);
        });
    }
}

package org.quorate.ccsd.nodeagent.margin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.margin.Limit;
import org.quorate.margin.Margin;
import org.quorate.margin.Peak;
import org.quorate.margin.Timed;

@Timeout(60)
class MarginKeeperTest implements MarginKeeper.Store {
    private final MarginKeeper keeper = new MarginKeeper(this);
    /** Each read and write takes one. */
    private final Semaphore disk = new Semaphore(0);
    private final BlockingQueue<List<Margin>> written = new LinkedBlockingQueue<>();

    private static Margin silence(String node, long millis) {
        return Margin.ofOne(Timed.ofNode(Timed.Kind.SILENCE, node), new Limit(10_000, "token"), millis, 1000, 5);
    }

    @Override
    public List<Margin> read() {
        disk.acquireUninterruptibly();
        return List.of(silence("n2", 8000), silence("n3", 2000));
    }

    @Override
    public void write(List<Margin> margins) throws IOException {
        written.add(margins);
        disk.acquireUninterruptibly();
        throw new IOException("No space left on device");
    }

    @AfterEach
    void end() {
        keeper.close();
        disk.release(2);
    }

    @Test
    void nothingWaitsForTheDiskAndNothingStoredIsLost() throws InterruptedException {
        keeper.start();
        keeper.add(List.of(silence("n2", 3000), silence("n3", 3000)));
        assertThat(keeper.all()).as("while the read hangs").map(Margin::longestMillis).containsExactly(3000L, 3000L);

        disk.release();
        assertThat(written.take()).map(Margin::longestMillis).containsExactly(8000L, 3000L);
        keeper.add(List.of(silence("n3", 4000)));
        assertThat(keeper.all()).as("while the write hangs").map(Margin::longestMillis).containsExactly(8000L, 4000L);

        disk.release();
        assertThat(written.take()).as("after a full disk").map(Margin::longestMillis).containsExactly(8000L, 4000L);
    }

    @Test
    void theFileOfAThousandServicesIsSmallAndReadBack(@TempDir Path folder) throws IOException {
        long now = System.currentTimeMillis();
        var days = IntStream.range(0, 30).mapToObj(day -> new Peak(now - Duration.ofDays(29 - day).toMillis(), 4321,
                60_000, 0, "node1.example.org")).toList();
        keeper.add(IntStream.range(0, 9000).mapToObj(number -> new Margin(new Timed(Timed.Kind.AGENT,
                "service:s" + number / 9, "script:r" + number, "status", 0), new Limit(60_000, "timeout"), days))
                .toList());
        var file = new MarginFile(folder.resolve("ccsd.margins"), "c");
        Files.createFile(folder.resolve(".ccsd.margins.1.new"));
        file.write(keeper.all());

        assertThat(file.read()).hasSize(2000).isEqualTo(keeper.all());
        assertThat(Files.size(file.path())).isLessThan(3 << 20);
        assertThat(folder.toFile().list()).containsExactly("ccsd.margins");
        assertThat(new MarginFile(file.path(), "another").read()).isEmpty();

        Files.write(file.path(), Arrays.copyOf(Files.readAllBytes(file.path()), 1000));
        assertThatThrownBy(file::read).isInstanceOf(IOException.class);
    }
}

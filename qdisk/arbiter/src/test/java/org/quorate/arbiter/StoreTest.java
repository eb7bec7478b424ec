package org.quorate.arbiter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.quorate.arbiter.RunningServer.request;
import static org.quorate.arbiter.RunningServer.write;
import static org.quorate.arbiter.ServerTest.assertRefused;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.wire.arbiter.ArbiterKey;
import org.quorate.wire.arbiter.Refusal;

/** A store that is interrupted, damaged, lost or replaced never shows less than it has confirmed. */
class StoreTest {
    /** The offsets of node 1's two slots. */
    private static final int[] SLOTS = {4096, 4096 + 16 * 8192};

    @TempDir
    private Path path;
    private Path file;
    private StoreFolder folder;
    private ArbiterKey shop;
    private RunningServer server;

    @BeforeEach
    void start() throws IOException {
        folder = new StoreFolder(path);
        file = path.resolve("shop.store");
        shop = folder.add("shop", 9);
        server = new RunningServer(folder, Limits.STANDARD);
        write(server.login(shop, 1), "old");
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # first | second | read | because
        new     | new    | new  | a restart
        torn    | old    | old  | a power cut in the first write
        new     | old    | new  | a power cut between the writes
        new     | torn   | new  | a power cut in the second write, or damage
        torn    | new    | new  | damage to the first copy
        """)
    void repairsABlockBeforeItShowsIt(String first, String second, String read, String because) throws IOException {
        var old = Files.readAllBytes(file);
        write(server.login(shop, 1), "new");
        var bytes = Files.readAllBytes(file);
        var states = new String[] {first, second};
        for (int copy = 0; copy < 2; copy++) {
            int kept = switch (states[copy]) {
                case "old" -> 0;
                case "torn" -> 15;
                default -> 100;
            };
            System.arraycopy(old, SLOTS[copy] + kept, bytes, SLOTS[copy] + kept, 100 - kept);
        }
        restartWith(bytes);

        assertThat(write(server.login(shop, 2), "")).as(because).containsExactly(read, "");
        var repaired = Files.readAllBytes(file);
        assertThat(Arrays.copyOfRange(repaired, SLOTS[0], SLOTS[0] + 100))
                .isEqualTo(Arrays.copyOfRange(repaired, SLOTS[1], SLOTS[1] + 100));
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        # changed bytes | length | log
        4110 135182     | 266240 | has lost the block of node 1
        0               | 266240 | is damaged
        30              | 266240 | is damaged
        11              | 266240 | has format 3 of a newer release
        ''              | 8192   | has lost the block of node 2
        ''              | 0      | is damaged
        """)
    void doesNotServeADamagedStore(String changed, int length, String log) throws IOException {
        var bytes = Arrays.copyOf(Files.readAllBytes(file), length);
        Arrays.stream(changed.split(" ")).filter(word -> !word.isEmpty())
                .forEach(offset -> bytes[Integer.parseInt(offset)] ^= 2);
        restartWith(bytes);

        assertRefused(Refusal.Reason.STORE_FAILED, () -> server.login(shop, 2));
        assertThat(server.log).singleElement().asString().contains(file + " " + log);
    }

    @Test
    void aStoreThatIsMadeAnewDoesNotOpenToTheOldKey() throws IOException {
        var node = server.login(shop, 1);
        folder.remove("shop");
        assertThatIOException().isThrownBy(() -> write(node, "into the removed store"));
        assertRefused(Refusal.Reason.UNKNOWN_CLUSTER, () -> server.login(shop, 1));

        var fresh = folder.add("shop", 9);
        assertRefused(Refusal.Reason.WRONG_SEAL, () -> server.login(shop, 1));
        assertThat(write(server.login(fresh, 2), "two")).containsExactly("", "two");
    }

    @Test
    void doesNotServeACopy() throws IOException {
        Files.move(Files.copy(file, path.resolve("backup")), file, StandardCopyOption.ATOMIC_MOVE);
        assertRefused(Refusal.Reason.STORE_OUTDATED, () -> server.login(shop, 2));
    }

    @Test
    void aSnapshotThatOneNodeExposesIsServedToNoneAgain() throws IOException {
        var snapshot = Files.readAllBytes(file);
        long writes = server.login(shop, 1).ask(request(0, "new")).writes();
        restartWith(snapshot);
        var unaware = server.login(shop, 2);

        assertRefused(Refusal.Reason.STORE_OUTDATED, () -> server.greet(shop, 1).ask(request(writes, "")));
        assertThatIOException().isThrownBy(() -> write(unaware, "claim"));
        restartWith(Files.readAllBytes(file));
        assertRefused(Refusal.Reason.STORE_OUTDATED, () -> server.login(shop, 2));
    }

    @Test
    void onlyOneServerServesAStore() throws IOException {
        try (var second = new RunningServer(folder, Limits.STANDARD)) {
            assertRefused(Refusal.Reason.STORE_FAILED, () -> second.login(shop, 2));
            assertThat(second.log).singleElement().asString().contains("another quorate-arbiter serves");
        }
    }

    private void restartWith(byte[] bytes) throws IOException {
        server.close();
        Files.write(file, bytes);
        server = new RunningServer(folder, Limits.STANDARD);
    }
}

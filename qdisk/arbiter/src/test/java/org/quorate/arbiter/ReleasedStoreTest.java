package org.quorate.arbiter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.testing.StoredFiles;

/** The store of a cluster as each release has written it, with a secret of sevens and a block of the second node. */
class ReleasedStoreTest {
    private static final int INODE_OFFSET = 12;
    private static final int CHECKSUM_OFFSET = 52;

    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"0.3.0", "0.4.0", "0.5.0", "0.6.0"})
    void readsTheKeyAndTheBlocks(String release) throws IOException {
        var path = StoredFiles.copy(release, "arbiter", root).resolve("store");
        adopt(path);

        try (var store = new StoreFile(path, "disk", false)) {
            assertThat(store.key().secret()).hasSize(32).containsOnly(7);
            assertThat(store.newest(1).writes()).isZero();
            assertThat(store.newest(2)).isEqualTo(new StoreFile.Slot(5, UTF_8.encode("block of node 2")));
        }
    }

    /** The header names the file's inode, because a copy must not be served. */
    private static void adopt(Path path) throws IOException {
        var bytes = ByteBuffer.wrap(Files.readAllBytes(path));
        assertThat(bytes.getInt(CHECKSUM_OFFSET)).as("the checksum of the release").isEqualTo(checksum(bytes));
        bytes.putLong(INODE_OFFSET, (Long) Files.getAttribute(path, "unix:ino"));
        Files.write(path, bytes.putInt(CHECKSUM_OFFSET, checksum(bytes)).array());
    }

    private static int checksum(ByteBuffer bytes) {
        var crc = new CRC32();
        crc.update(bytes.slice(0, CHECKSUM_OFFSET));
        return (int) crc.getValue();
    }
}

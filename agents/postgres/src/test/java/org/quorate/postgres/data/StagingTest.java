package org.quorate.postgres.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.host.TextFiles;

/** The replacement of an old copy by a clone, on real directories. */
class StagingTest {
    private static final Mark MARK = Mark.of(3, Mark.Phase.FOLLOWING);

    @TempDir
    Path folder;

    private Path data;
    private Path space;
    private Staging staging;

    @BeforeEach
    void createOldCopy() throws IOException {
        data = folder.resolve("data");
        space = folder.resolve("space");
        staging = new Staging(new Resource("db", data, folder, "postgres", Optional.empty(), Optional.empty(),
                Optional.of(folder.resolve("wal")), "", "", 0, null));
        write("old", "data/base/1", "data/stale", "wal/0001", "space/PG_15_1/2", "space/PG_14_1/2");
        write("15\n", "data/PG_VERSION");
        Files.createSymbolicLink(data.resolve("pg_wal"), folder.resolve("wal"));
        Files.createSymbolicLink(Files.createDirectory(data.resolve("pg_tblspc")).resolve("9"), space);
    }

    private void write(String text, String... names) throws IOException {
        for (String name : names) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), text);
        }
    }

    private void makeClone() throws IOException {
        staging.prepare(List.of(space), 15, false);
        write("new", "data/quorate.cloning/base/1", "wal/quorate.cloning/0002", "space/quorate.cloning/PG_15_1/2",
                "data/quorate.cloning/quorate.promote");
        write("15\n", "data/quorate.cloning/PG_VERSION");
        Files.createSymbolicLink(staging.filling().resolve("pg_wal"), folder.resolve("wal/quorate.cloning"));
        Files.createSymbolicLink(Files.createDirectory(staging.filling().resolve("pg_tblspc")).resolve("9"),
                space.resolve("quorate.cloning"));
    }

    private List<String> files() throws IOException {
        try (var all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).map(file -> folder.relativize(file) + "="
                    + TextFiles.read(file).strip()).sorted().toList();
        }
    }

    private void assertInstalled() throws IOException {
        assertThat(files()).containsExactly("data/PG_VERSION=15", "data/base/1=new", "data/quorate.generation=3",
                "data/standby.signal=", "space/PG_14_1/2=old", "space/PG_15_1/2=new", "wal/0002=new");
        assertThat(Files.readSymbolicLink(data.resolve("pg_tblspc/9"))).isEqualTo(space);
        assertThat(Files.readSymbolicLink(data.resolve("pg_wal"))).isEqualTo(folder.resolve("wal"));
    }

    @Test
    void theCloneReplacesTheOldCopyInEachOfItsDirectories() throws IOException {
        makeClone();
        staging.complete(MARK);
        staging.install();
        assertInstalled();
    }

    @Test
    void anInstallationThatWasCutShortGoesOn() throws IOException {
        makeClone();
        staging.complete(MARK);
        // This stops it after the tablespace has moved, and before its link has changed.
        write("", "data/quorate.complete/quorate.cloning/obstacle");
        assertThatThrownBy(staging::install).isInstanceOf(IOException.class);
        Trees.delete(data.resolve("quorate.moving/quorate.cloning"));

        staging.install();

        assertInstalled();
    }

    @Test
    void anUnfinishedCloneIsRemovedAndLeavesTheOldCopy() throws IOException {
        var before = files();
        makeClone();
        staging.remove(List.of());
        assertThat(files()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"pg_tblspc/9, has other data", "pg_wal, has the WAL of another copy"})
    void filesThatTheOldCopyDoesNotOwnAreNotOverwritten(String link, String message) throws IOException {
        Files.delete(data.resolve(link));
        var before = files();
        assertThatThrownBy(() -> staging.prepare(List.of(space), 15, true)).hasMessageContaining(message);
        assertThat(files()).isEqualTo(before);
    }
}

package org.quorate.protocol.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.kernel.KernelStatus.Lockspace;
import org.quorate.protocol.kernel.KernelStatus.Role;
import org.quorate.protocol.kernel.KernelStatus.Wait;
import org.quorate.system.Paths;

class KernelStatusFileTest {
    private static final KernelStatus STATUS = new KernelStatus("no module dlm; install it", List.of(
            new Lockspace("a b,\n%数", Role.JOINING, List.of(), Wait.PORT, List.of("n,2"), -5),
            new Lockspace("files", Role.MEMBER, List.of("n1", "n2"), Wait.NONE, List.of(), 7)),
            List.of(new KernelStatus.Journals("a b", 2, 3)));

    private Paths paths;

    @BeforeEach
    void write(@TempDir Path root) throws IOException {
        paths = new Paths(root);
        Files.createDirectories(paths.runFolder());
        KernelStatusFile.write(paths, STATUS);
    }

    @Test
    void keepsAnyNameUntilItIsRemoved() throws IOException {
        assertThat(KernelStatusFile.read(paths)).contains(STATUS);
        KernelStatusFile.remove(paths);
        assertThat(KernelStatusFile.read(paths)).isEmpty();
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        writer \\d+     | writer 99999999 | false | its writer has ended
        (writer \\d+) . | $1 0            | false | another process has the pid
        format 1        | format 2        | false | another format
        MEMBER.*        | MEMBER          | false | a damaged line
        (?s)^.*         | ''              | false | an empty file
        (n1,n2 )        | $1 more         | true  | a later release has added words
        """)
    void countsOnlyIfItsWriterLivesAndItIsUnderstood(String pattern, String replacement, boolean counts, String because)
            throws IOException {
        var file = KernelStatusFile.file(paths);
        Files.writeString(file, Files.readString(file).replaceFirst(pattern, replacement));
        assertThat(KernelStatusFile.read(paths).isPresent()).as(because).isEqualTo(counts);
    }
}

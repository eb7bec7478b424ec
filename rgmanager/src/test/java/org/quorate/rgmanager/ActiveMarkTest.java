package org.quorate.rgmanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.system.Paths;

class ActiveMarkTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # since the boot             | state file | stops all | because
                                     | none       | true      | the first manager of a boot
        start                        | idle       | true      | it died in its clean-up
        start start                  | idle       | true      | so did the second
        start clean                  | idle       | false     | it crashed later
        start clean start            | idle       | false     | its successor died at once
        start clean end              | idle       | false     | an orderly restart
        start clean end dlmd         | idle       | false     | a rejoin
        start clean end dlmd start   | idle       | false     | a crash right after a rejoin
        start clean dlmd             | running    | true      | the locks are lost
        start clean dlmd start       | idle       | true      | the clean-up after that loss has not finished
        start clean                  | none       | true      | the state file is lost
        empty                        | running    | true      | the mark says nothing
        """)
    void allServicesAreStoppedOnlyIfItIsUnknownWhatMayRun(String history, String state, boolean stopsAll,
            String because) throws IOException {
        var paths = new Paths(root);
        Files.createDirectories(paths.runFolder());
        Files.createFile(paths.socket("dlmd"));
        var left = RunningFile.Content.NOTHING;
        for (String step : history == null ? new String[0] : history.split(" ")) {
            switch (step) {
                case "start" -> new ActiveMark(paths).set(left);
                case "clean" -> new ActiveMark(paths).cleaned();
                case "end" -> new ActiveMark(paths).remove();
                case "dlmd" -> Files.setLastModifiedTime(paths.socket("dlmd"), FileTime.fromMillis(1));
                default -> Files.createFile(paths.runFolder().resolve("rgmanager.active"));
            }
            left = content("idle");
        }

        assertThat(new ActiveMark(paths).set(content(state))).as(because).isEqualTo(stopsAll);
        assertThat(paths.runFolder().resolve("rgmanager.active")).exists();
    }

    private static RunningFile.Content content(String state) {
        var web = new VersionedRecord(ServiceRecord.unwritten(ServiceName.parse("web")), 1, 1);
        return state.equals("none") ? RunningFile.Content.NOTHING
                : new RunningFile.Content(state.equals("idle") ? List.of() : List.of(web), new byte[] {1});
    }
}

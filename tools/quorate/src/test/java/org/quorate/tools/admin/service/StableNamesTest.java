package org.quorate.tools.admin.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.xml.Element;

/** The names that {@code quorate service add} writes for disks. */
class StableNamesTest {
    @TempDir
    private Path dev;

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # given      | link to sdb | UUID leads to | written                 | because
          /dev/sdb   | wwn-0x61    | sdb           | /dev/disk/by-id/wwn-0x61 | a clone has another WWID
          /dev/sdb   | virtio-1    | sdb           | UUID=1234               | a serial number may differ between VMs
          /dev/sdb   | virtio-1    | sdc           | /dev/sdb                | the UUID leads to a clone
          /dev/sdc   | wwn-0x61    | sdb           | /dev/sdc                | the link is another disk's
          /dev/drbd0 | wwn-0x61    | drbd0         | /dev/drbd0              | that name is stable
        """)
    void writesANameThatIsTheSameOnAllNodes(String given, String link, String found, String written, String because)
            throws IOException {
        for (String name : List.of("sdb", "sdc", "drbd0")) {
            Files.createFile(dev.resolve(name));
        }
        Files.createSymbolicLink(Files.createDirectories(dev.resolve("disk/by-id")).resolve(link), dev.resolve("sdb"));
        var names = new StableNames(dev, command -> Optional.of(command.getFirst().endsWith("blkid") ? "1234"
                : dev.resolve(found).toString()), new Element("cluster", List.of(), List.of(), "", null));

        assertThat(names.in("fs", Map.of("device", given))).as(because).containsEntry("device", written);
        assertThat(names.effect().toString().contains("is written as " + written)).isEqualTo(!written.equals(given));
    }
}

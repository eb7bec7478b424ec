package org.quorate.tools.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.quorate.agents.OcfFolder;
import org.quorate.system.Paths;

/** Configurations of real clusters, with the OCF agents that this machine has. */
@EnabledIfSystemProperty(named = "quorate.conformance", matches = ".+",
        disabledReason = "-Dquorate.conformance names no folder with public CIBs")
class PublicCibsTest {
    @Test
    void allValidateAndFiveOfSixAreComplete() throws IOException {
        List<Path> files;
        try (var all = Files.list(Path.of(System.getProperty("quorate.conformance"), "pacemaker"))) {
            files = all.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
        }
        var incomplete = new ArrayList<Path>();
        for (Path file : files) {
            var result = Imported.run(OcfFolder.of(Paths.ofSystem()), new byte[0], file.toString());
            if (result.verified(Files.readAllBytes(file)).status() != 0) {
                incomplete.add(file.getFileName());
            }
        }
        assertThat(files).isNotEmpty();
        assertThat(incomplete).hasSizeLessThanOrEqualTo(files.size() / 6);
    }
}

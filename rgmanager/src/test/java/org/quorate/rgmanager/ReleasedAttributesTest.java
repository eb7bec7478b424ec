package org.quorate.rgmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.OrderNames;
import org.quorate.rgmanager.core.attribute.Stamp;
import org.quorate.rgmanager.core.attribute.StoredAttributes;
import org.quorate.system.Paths;
import org.quorate.testing.StoredFiles;

/** The stored values of each release. An agent had set {@code count}, and a command had disabled a service. */
class ReleasedAttributesTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | era | writes
        0.3.0     | 5   | 0
        0.4.0     | 3   | 1
        0.5.0     | 3   | 1
        0.6.0     | 5   | 1
        """)
    void readsTheValueOfAnAgent(String release, long era, long writes) throws IOException {
        var stored = read(release);

        assertThat(stored.stamp()).isEqualTo(new Stamp(era, writes));
        assertThat(stored.view()).contains(1);
        assertThat(stored.values()).extracting(NodeAttribute::node, NodeAttribute::name, NodeAttribute::value)
                .contains(tuple(0, "count", "41"));
        assertThat(stored.values()).allMatch(NodeAttribute::forever);
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"0.4.0", "0.5.0", "0.6.0"})
    void readsAnOrder(String release) throws IOException {
        assertThat(read(release).values()).filteredOn(OrderNames::isOrder)
                .extracting(NodeAttribute::name, NodeAttribute::value, NodeAttribute::deleted)
                .contains(tuple("#order-enabled-service:batch", "0", false));
    }

    private StoredAttributes read(String release) throws IOException {
        return AttributeFile.of(new Paths(StoredFiles.copy(release, "a", root)), "disk").read();
    }
}

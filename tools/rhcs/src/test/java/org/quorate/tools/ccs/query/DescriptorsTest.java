package org.quorate.tools.ccs.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DescriptorsTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "/cluster/rm[@a='b:c']", " #! ", "ends with \\", "two\nindex=9\r\t", "Köln 集群 😀"})
    void remembersAnyText(String text, @TempDir Path folder) throws IOException {
        var state = new Descriptors.State(text, text, 3);
        int descriptor = new Descriptors(folder).open(0).orElseThrow();

        new Descriptors(folder).remember(descriptor, state, 1);

        assertThat(new Descriptors(folder).look(descriptor, 2)).contains(state);
    }
}

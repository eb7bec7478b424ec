package org.quorate.rgmanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.Stamp;
import org.quorate.rgmanager.core.attribute.StoredAttributes;

class AttributeFileTest {
    private static final StoredAttributes STORED = new StoredAttributes(new Stamp(3, 2), List.of(1, 2),
            List.of(NodeAttribute.of(2, "状态", true, Optional.of("a|b \"c\""))));

    @TempDir
    private Path folder;

    @Test
    void readsWhatItHasWrittenForThisClusterOnly() throws IOException {
        var path = folder.resolve("attributes");
        new AttributeFile(path, "shop").write(STORED);

        assertThat(new AttributeFile(path, "shop").read()).isEqualTo(STORED);
        assertThat(new AttributeFile(path, "other").read()).isEqualTo(StoredAttributes.NONE);
    }

    @Test
    void missingOrTornFileHoldsNothing() throws IOException {
        var file = new AttributeFile(folder.resolve("attributes"), "shop");
        assertThat(file.read()).isEqualTo(StoredAttributes.NONE);
        file.write(STORED);
        byte[] whole = Files.readAllBytes(file.path());

        for (int length : List.of(0, whole.length / 2, whole.length - 1)) {
            Files.write(file.path(), Arrays.copyOf(whole, length));
            assertThat(file.read()).as("%d bytes", length).isEqualTo(StoredAttributes.NONE);
        }
    }
}

package org.quorate.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** The pages are installed beside the README, so their links are rewritten. */
@Tag("installed")
class InstalledDocumentationTest {
    @Test
    void linksLeadToInstalledFilesAndHeadings() throws IOException {
        Needs.tree();
        Path installed = Build.TREE.resolve("usr/share/doc/quorate");
        var pages = DocumentationTest.files(installed, ".md");

        assertThat(pages).contains(installed.resolve("README.zh-CN.md"), installed.resolve("recipes/nginx.md"));
        assertThat(DocumentationTest.brokenLinks(pages)).isEmpty();
    }
}

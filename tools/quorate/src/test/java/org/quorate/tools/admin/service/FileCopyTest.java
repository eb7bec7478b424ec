package org.quorate.tools.admin.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.ccs.MemberReply.FileList;
import org.quorate.protocol.ccs.ServiceFile;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.PlannedChange;

class FileCopyTest {
    private static ServiceFile file(String path, String content, int mode) {
        return new ServiceFile(path, ServiceFile.Kind.FILE, content, mode, "root", "root");
    }

    private static PlannedChange plan(List<ServiceFile> own, List<ServiceFile> other) throws IOException {
        return new FileCopy(new Paths(Path.of("/nowhere")), "service:web")
                .plan("n1", List.of(new FileList("n1", "", own, List.of()), new FileList("n2", "", other, List.of())));
    }

    @Test
    void thePreviewNamesEachChangeAndARemovalNeedsAConfirmation() throws IOException {
        var change = plan(List.of(file("/a", "1", 0600), file("/b", "2", 0600), file("/c", "3", 0600)),
                List.of(file("/a", "0", 0600), file("/b", "2", 0644), file("/d", "4", 0600)));

        assertThat(change.effect().notes()).containsExactly("n2: remove /d", "n2: replace /a",
                "n2: set the owner and mode of /b", "n2: create /c");
        assertThat(change.effect().objections()).singleElement().asString().contains("would be removed");
    }

    @Test
    void equalNodesNeedNoChange() throws IOException {
        assertThat(plan(List.of(file("/a", "1", 0600)), List.of(file("/a", "1", 0600))).changes()).isFalse();
    }

    @Test
    void aNodeWithoutTheFilesEmptiesNoOther() {
        assertThatIOException().isThrownBy(() -> plan(List.of(), List.of(file("/a", "1", 0600))))
                .withMessageStartingWith("n1 has no files of service:web");
    }

    @Test
    void nothingIsCopiedThroughALinkToAnotherRelease() throws IOException {
        var change = new FileCopy(new Paths(Path.of("/nowhere")), "service:web").plan("n1", List.of(
                new FileList("n1", "", List.of(file("/now", "2", 0600)), List.of("/now leads to /two")),
                new FileList("n2", "", List.of(file("/now", "1", 0600)), List.of("/now leads to /one"))));

        assertThat(change.effect().notes())
                .containsExactly("n2 is left out, because /now leads to /one there, unlike here.");
    }
}

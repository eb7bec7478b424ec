package org.quorate.conga.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.SecretMask;
import org.quorate.conga.http.Json;

class DraftTest {
    private static final ConfigText BASE = new ConfigText("<cluster><a passwd=\"stored\"/></cluster>");

    @TempDir
    Path folder;

    private Draft open() throws IOException {
        return new Draft(Optional.of(folder.resolve("draft.json")), new SecretMask());
    }

    @Test
    void keepsTypedAndStoredSecretsOverARestart() throws IOException {
        var draft = open();
        draft.reset(BASE, List.of());
        draft.change(new ConfigText(draft.maskedText().text().replace("/>", " pin='typed'/>")), List.of("pin"));
        assertThat(open().maskedText().text()).doesNotContain("typed", "stored");
        assertThat(open().completeText().text()).isEqualTo(BASE.text().replace("/>", " pin='typed'/>"));
    }

    @Test
    void acceptsAFirstEditThatBeganBeforeARestart() throws IOException {
        var before = new Draft(Optional.empty(), new SecretMask("key"));
        var after = new Draft(Optional.empty(), new SecretMask("key"));
        before.follow(BASE, List.of());
        after.follow(BASE, List.of());
        after.requireRevision(before.revision());
        after.change(new ConfigText(before.maskedText().text() + "<!-- late -->"), List.of());
        assertThat(after.completeText().text()).isEqualTo(BASE.text() + "<!-- late -->");
    }

    @Test
    void readsTheFileOfAnEarlierRelease() throws IOException {
        var text = new ConfigText("<cluster><a passwd=\"typed\"/></cluster>");
        Json.store(folder.resolve("draft.json"), Map.of("base", BASE, "text", text, "revision", "r"));
        assertThat(open().maskedText().text()).doesNotContain("typed");
        assertThat(open().completeText()).isEqualTo(text);
    }

    private static ConfigText version(int number, String content) {
        return new ConfigText("<cluster config_version=\"" + number + "\">" + content + "</cluster>");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changesComeBackOnlyIfTheirOwnTaskHasUndoneThem(boolean lasted) throws IOException {
        var draft = open();
        draft.follow(version(1, ""), List.of());
        draft.change(version(1, "<a/>"), List.of());
        draft.submit();
        draft.follow(version(2, "<a/>"), List.of());
        if (lasted) {
            draft.hasLasted();
        }

        draft.follow(version(3, ""), List.of());

        assertThat(draft.base()).isEqualTo(version(3, ""));
        assertThat(draft.completeText()).isEqualTo(version(3, lasted ? "" : "<a/>"));
    }
}

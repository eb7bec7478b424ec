package org.quorate.conga.editor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.Merge;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Json;
import org.quorate.conga.security.Tokens;

/** One user's unapplied changes. Callers synchronize on it from reading it to changing it. */
public final class Draft {
    private static final int UNDO_CHARACTERS = 1 << 20;

    private final Optional<Path> file;
    private final Deque<ConfigText> undo = new ArrayDeque<>();
    private Content content = new Content(new ConfigText(""), new ConfigText(""), "");

    /** The revision changes with the text, so that two windows cannot overwrite each other. */
    private record Content(ConfigText base, ConfigText text, String revision) {}

    /** A draft that is kept in this file, or else in memory. */
    public Draft(Optional<Path> file) throws IOException {
        this.file = file;
        if (file.isPresent()) {
            content = Json.load(file.get(), Content.class).orElse(content);
        }
    }

    ConfigText base() {
        return content.base();
    }

    ConfigText text() {
        return content.text();
    }

    String revision() {
        return content.revision();
    }

    boolean changed() {
        return !base().equals(text());
    }

    boolean canUndo() {
        return !undo.isEmpty();
    }

    /** All texts whose secrets the user may have seen placeholders for. */
    List<ConfigText> sources() {
        return Stream.concat(Stream.of(base(), text()), undo.stream()).toList();
    }

    void requireRevision(String revision) {
        if (!revision.equals(revision())) {
            throw new ApiException(409, "version-conflict", "the draft has changed meanwhile; check it and try again");
        }
    }

    void reset(ConfigText current) throws IOException {
        store(current, current);
        undo.clear();
    }

    void change(ConfigText next) throws IOException {
        var before = text();
        store(base(), next);
        undo.push(before);
        while (undo.size() > 1 && undo.stream().mapToInt(one -> one.text().length() + 1).sum() > UNDO_CHARACTERS) {
            undo.removeLast();
        }
    }

    void undo() throws IOException {
        if (canUndo()) {
            store(base(), undo.pop());
        }
    }

    /** Moves the changes onto a newer configuration; see {@link Merge#result}. */
    void rebase(ConfigText current, Map<String, String> choices) throws IOException {
        store(current, new Merge(base(), text(), current).result(choices));
        undo.clear();
    }

    private void store(ConfigText base, ConfigText text) throws IOException {
        var next = new Content(base, text, Tokens.random(12));
        if (file.isPresent() && base.equals(text)) {
            Files.deleteIfExists(file.get());
        } else if (file.isPresent()) {
            Json.store(file.get(), next);
        }
        content = next;
    }
}

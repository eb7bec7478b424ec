package org.quorate.conga.editor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.Merge;
import org.quorate.conga.config.SecretMask;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Json;
import org.quorate.conga.security.Tokens;

/**
 * One user's unapplied changes. Callers synchronize on it from reading it to changing it.
 *
 * <p>Secrets that the user typed are kept apart from the text until it is applied. No comparison of texts can
 * therefore tell whether one of them equals a stored secret.
 */
public final class Draft {
    private static final int UNDO_CHARACTERS = 1 << 20;

    private final Optional<Path> file;
    private final SecretMask mask;
    private final Deque<Content> undo = new ArrayDeque<>();
    private Content content = new Content(new ConfigText(""), new ConfigText(""), "", Map.of(), List.of(), false);
    /** What a task was last asked to apply, until it is known to have lasted. */
    private volatile Optional<Content> onTrial = Optional.empty();

    /**
     * One state of the draft.
     *
     * @param text      has the stored secrets, and placeholders for the typed ones
     * @param revision  changes with the text, so that two windows cannot overwrite each other
     * @param typed     the typed secrets
     * @param described the agents' secret parameters with which the text was sealed, and must be masked
     * @param submitted whether a task was asked to apply this text
     */
    private record Content(ConfigText base, ConfigText text, String revision, Map<String, String> typed,
            List<String> described, boolean submitted) {
        int size() {
            return text.text().length() + 1
                    + typed.entrySet().stream().mapToInt(one -> one.getKey().length() + one.getValue().length()).sum();
        }
    }

    /** A draft that is kept in this file, or else in memory. */
    public Draft(Optional<Path> file, SecretMask mask) throws IOException {
        this.file = file;
        this.mask = mask;
        if (file.isPresent()) {
            content = Json.load(file.get(), Content.class).orElse(content);
        }
    }

    ConfigText base() {
        return content.base();
    }

    ConfigText maskedBase() {
        return mask().hide(content.base());
    }

    ConfigText maskedText() {
        return mask().hide(content.text());
    }

    /** The text with all its secrets. Only those who may apply it can learn anything that depends on it. */
    ConfigText completeText() {
        return SecretMask.fill(content.text(), content.typed());
    }

    /** See {@link SecretMask#comparable}. */
    ConfigText comparableText() {
        return mask().comparable(maskedText(), base());
    }

    SecretMask mask() {
        return mask.with(content.described());
    }

    String revision() {
        return content.revision();
    }

    boolean changed() {
        return !content.base().equals(content.text());
    }

    boolean canUndo() {
        return !undo.isEmpty();
    }

    void requireRevision(String revision) {
        if (!revision.equals(revision())) {
            throw new ApiException(409, "version-conflict", "the draft has changed meanwhile; check it and try again");
        }
    }

    /**
     * Lets a draft follow the active configuration if it has no changes, or if a task has applied them. If the task
     * has undone its update, the changes come back.
     */
    void follow(ConfigText current, List<String> described) throws IOException {
        var undone = onTrial.filter(tried -> (content.submitted() || !changed())
                && current.version() == tried.base().version() + 2
                && tried.base().withVersion(current.version()).equals(current));
        if (undone.isPresent()) {
            onTrial = Optional.empty();
            store(current, undone.get().text().withVersion(current.version()), undone.get().typed(),
                    undone.get().described());
            undo.clear();
            return;
        }
        boolean applied = content.submitted() && completeText().withVersion(current.version()).equals(current);
        if (applied || (!changed() && !(base().equals(current) && content.described().containsAll(described)))) {
            reset(current, described);
        }
    }

    /** Notes that a task is to apply the text. The draft stays until that has happened. */
    void submit() throws IOException {
        keep(new Content(base(), content.text(), revision(), content.typed(), content.described(), true));
        onTrial = Optional.of(content);
    }

    /** The task has succeeded, so a later rollback is somebody's own decision. Any thread may tell. */
    public void hasLasted() {
        onTrial = Optional.empty();
    }

    void reset(ConfigText current, List<String> described) throws IOException {
        store(current, current, Map.of(), described);
        undo.clear();
    }

    /** Makes the draft's own text its base, after it has been applied. */
    void applied(ConfigText applied) throws IOException {
        reset(applied, content.described());
    }

    /** Takes over a stored text, in a draft without changes. */
    void load(ConfigText stored, List<String> described) throws IOException {
        var before = content;
        store(base(), stored, Map.of(), joined(described));
        remember(before);
    }

    /** Takes over a masked text that the user has edited. */
    void change(ConfigText edited, List<String> described) throws IOException {
        var before = content;
        accept(base(), edited, joined(described));
        remember(before);
    }

    void undo() throws IOException {
        if (canUndo()) {
            var last = undo.pop();
            store(base(), last.text(), last.typed(), last.described());
        }
    }

    /** The masked texts to merge with a newer configuration. */
    Merge mergeWith(ConfigText current, List<String> described) {
        return new Merge(maskedBase(), maskedText(), mask.with(joined(described)).hide(current));
    }

    /** Moves the changes onto a newer configuration; see {@link Merge#result}. */
    void rebase(ConfigText current, List<String> described, Map<String, String> choices) throws IOException {
        accept(current, mergeWith(current, described).result(choices), joined(described));
        undo.clear();
    }

    /** Resolves the placeholders of all states that the user may have seen. */
    private void accept(ConfigText base, ConfigText edited, List<String> described) throws IOException {
        var next = mask.with(described);
        var sealed = next.seal(edited);
        var typed = new HashMap<>(sealed.secrets());
        var stored = new HashMap<>(next.secretsOf(base));
        stored.putAll(next.secretsOf(base()));
        Stream.concat(Stream.of(content), undo.stream()).forEach(seen -> {
            typed.putAll(seen.typed());
            stored.putAll(mask.with(seen.described()).secretsOf(seen.text()));
        });
        store(base, next.restore(sealed.text(), stored), SecretMask.usedIn(sealed.text(), typed), described);
    }

    private List<String> joined(List<String> more) {
        return Stream.concat(content.described().stream(), more.stream()).distinct().toList();
    }

    private void remember(Content before) {
        undo.push(before);
        while (undo.size() > 1 && undo.stream().mapToInt(Content::size).sum() > UNDO_CHARACTERS) {
            undo.removeLast();
        }
    }

    private void store(ConfigText base, ConfigText text, Map<String, String> typed, List<String> described)
            throws IOException {
        // A draft without changes is not stored, but an open page needs its revision again after a restart.
        String revision = base.equals(text) ? Tokens.digest(mask.with(described).hide(text).text()).substring(0, 12)
                : Tokens.random(12);
        keep(new Content(base, text, revision, typed, described, false));
    }

    private void keep(Content next) throws IOException {
        if (file.isPresent() && next.base().equals(next.text())) {
            Files.deleteIfExists(file.get());
        } else if (file.isPresent()) {
            Json.store(file.get(), next);
        }
        content = next;
    }
}

package org.quorate.tools.admin.change;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.config.xml.Problem;
import org.quorate.tools.admin.change.Objection.Key;

/** The kinds of objection that the user has answered. */
record Consent(Set<Key> keys) {
    static final Consent NONE = new Consent(Set.of());
    static final Consent ALL = new Consent(EnumSet.allOf(Key.class));

    /** The words that {@code --override} takes. */
    static List<String> words() {
        return Stream.of(Key.values()).filter(key -> key != Key.CONFIRMATION).map(Key::word).toList();
    }

    /** The consent of {@code --yes} and {@code --override}. */
    static Consent of(boolean yes, List<String> overridden) throws WrongInput {
        for (String word : overridden) {
            if (!words().contains(word)) {
                throw new WrongInput(Problem.quoted(word) + " is no key of an objection; run the command without"
                        + " '--override', and it names those that it needs");
            }
        }
        var keys = EnumSet.allOf(Key.class);
        keys.removeIf(key -> key == Key.CONFIRMATION ? !yes : !overridden.contains(key.word()));
        return new Consent(keys);
    }

    boolean covers(Key key) {
        return keys.contains(key);
    }

    List<Objection> unanswered(Effect effect) {
        return effect.allObjections().stream().filter(one -> !covers(one.key())).toList();
    }

    /** The options that answer these objections, and no others. */
    static List<String> optionsFor(List<Objection> objections) {
        var options = new ArrayList<String>();
        if (objections.stream().anyMatch(one -> one.key() == Key.CONFIRMATION)) {
            options.add("--yes");
        }
        var words = objections.stream().map(one -> one.key().word()).filter(words()::contains).distinct().toList();
        if (!words.isEmpty()) {
            options.addAll(List.of("--override", String.join(",", words)));
        }
        return options;
    }
}

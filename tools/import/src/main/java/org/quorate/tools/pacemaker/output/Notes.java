package org.quorate.tools.pacemaker.output;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects notes, each once. A note has a subject, which decides where its comment stands in the output. */
public final class Notes {
    private static final Comparator<Note> BY_PLACE = Comparator.<Note, Origin.Input>comparing(n -> n.origin().input())
            .thenComparingInt(note -> note.origin().at().line());

    private final Set<Note> all;
    /** The notes that have no comment yet, by subject. */
    private final Map<Object, List<Note>> unplaced;
    private final Object subject;

    /** An empty collection. */
    public Notes() {
        this(new LinkedHashSet<>(), new LinkedHashMap<>(), "");
    }

    private Notes(Set<Note> all, Map<Object, List<Note>> unplaced, Object subject) {
        this.all = all;
        this.unplaced = unplaced;
        this.subject = subject;
    }

    /** A view of the same collection that adds and takes the notes of one subject. */
    public Notes about(Object other) {
        return new Notes(all, unplaced, other);
    }

    /** See {@link Note.Kind#APPROXIMATED}. */
    public void approximated(Origin origin, String text) {
        add(new Note(Note.Kind.APPROXIMATED, origin, text));
    }

    /** See {@link Note.Kind#IGNORED}. */
    public void ignored(Origin origin, String text) {
        add(new Note(Note.Kind.IGNORED, origin, text));
    }

    /** See {@link Note.Kind#LEFT_OUT}. */
    public void leftOut(Origin origin, String text) {
        add(new Note(Note.Kind.LEFT_OUT, origin, text));
    }

    /** A constraint that is not converted: left out if it is mandatory, otherwise ignored. */
    public void dropped(Origin origin, boolean mandatory, String text) {
        add(new Note(mandatory ? Note.Kind.LEFT_OUT : Note.Kind.IGNORED, origin, text));
    }

    private void add(Note note) {
        if (all.add(note)) {
            unplaced.computeIfAbsent(subject, _ -> new ArrayList<>()).add(note);
        }
    }

    /** Puts this subject's notes above an element, and returns the element. */
    public Tag explain(Tag tag) {
        var notes = unplaced.remove(subject);
        if (notes != null) {
            notes.forEach(note -> tag.comment(note.line()));
        }
        return tag;
    }

    /** Puts all notes that have no comment yet above an element. */
    public void explainRest(Tag tag) {
        unplaced.values().stream().flatMap(List::stream).sorted(BY_PLACE).forEach(note -> tag.comment(note.line()));
        unplaced.clear();
    }

    /** All notes, in the order of the input. */
    public List<Note> all() {
        return all.stream().sorted(BY_PLACE).toList();
    }
}

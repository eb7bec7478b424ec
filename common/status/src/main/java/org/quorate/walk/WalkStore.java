package org.quorate.walk;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.quorate.protocol.rgmanager.AttributeClient;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.system.Paths;

/**
 * The journal of the open walk, in stored attributes of the cluster: a {@link WalkNote}, and the text in chunks. The
 * note is written last, so a reader gets whole entries up to some point. Only the holder of the walk's lock writes.
 */
public final class WalkStore {
    /** An attribute has at most 1024 characters, with its name. */
    private static final int CHUNK = 1000;

    private final Values values;
    /** The text that the cluster is known to have of the walk that began at {@link #knownMs}. */
    private String known = "";
    private long knownMs;

    /** The attributes, as {@link AttributeClient} describes them. */
    public interface Values {
        /** An empty node means the cluster. The value is empty if there is none. */
        String read(String node, String name) throws IOException;

        /** An empty value deletes it. */
        void write(String node, String name, String value) throws IOException;

        /** Those of this node's rgmanager, which tells them only to root. */
        static Values of(Paths paths) {
            return new Rgmanager(new AttributeClient(paths.socket("rgmanager"), "quorate"));
        }
    }

    /** The stored journal makes no sense. */
    public static final class Unreadable extends IOException {
        private static final long serialVersionUID = 1;

        Unreadable(Exception cause) {
            super("the stored drill or patch is damaged, or of a later release; 'quorate drill --abort' removes it",
                    cause);
        }
    }

    private record Rgmanager(AttributeClient client) implements Values {
        @Override
        public String read(String node, String name) throws IOException {
            return client.read(node, name);
        }

        @Override
        public void write(String node, String name, String value) throws IOException {
            client.write(node, name, value);
        }
    }

    /** Nothing is read yet. */
    public WalkStore(Values values) {
        this.values = values;
    }

    /** The open walk in a copy of the cluster's own attributes, by their names. */
    public static Optional<Journal> readFrom(Map<String, String> copy) throws IOException {
        return new WalkStore(new Values() {
            @Override
            public String read(String node, String name) {
                return copy.getOrDefault(name, "");
            }

            @Override
            public void write(String node, String name, String value) {
                copy.put(name, value);
            }
        }).read();
    }

    /** The head of the open walk, if there is one. */
    public Optional<WalkNote> note() throws IOException {
        var note = WalkNote.parse(values.read("", WalkNote.ATTRIBUTE));
        return note.isPresent() && note.get().has(ended()) ? Optional.empty() : note;
    }

    /** The id of the walk that has ended without being removed; empty if there is none. */
    public String ended() throws IOException {
        return values.read(AttributeClient.PASSING, WalkNote.ENDED);
    }

    /** Ends a walk that the cluster cannot remove, since it stores nothing. */
    public void hide(Journal journal) throws IOException {
        values.write(AttributeClient.PASSING, WalkNote.ENDED, Long.toString(journal.beganMs()));
    }

    /** The open walk, if there is one. A further call fetches only the chunks that may have changed. */
    public synchronized Optional<Journal> read() throws IOException {
        var note = note();
        if (note.isEmpty()) {
            return Optional.empty();
        }
        boolean same = note.get().id() != 0 && note.get().id() == knownMs;
        var all = new StringBuilder(same ? known.substring(0, known.length() / CHUNK * CHUNK) : "");
        for (int chunk = all.length() / CHUNK; chunk < note.get().chunks() && all.length() == chunk * CHUNK; chunk++) {
            all.append(values.read("", nameOf(chunk)));
        }
        if (!note().map(WalkNote::id).equals(note.map(WalkNote::id))) {
            // It was deleted meanwhile, so chunks may be missing, or be those of the next walk.
            return read();
        }
        try {
            var journal = Journal.parse(note.get().command(), all.toString());
            known = journal.text();
            knownMs = journal.beganMs();
            return Optional.of(journal);
        } catch (IllegalArgumentException damaged) {
            throw new Unreadable(damaged);
        }
    }

    /**
     * Stores what the journal has gained.
     *
     * @param progress for people, without the words of an agent
     * @param node     the node of the step that is being taken; empty if there is none
     */
    public synchronized void write(Journal journal, String progress, String node) throws IOException {
        String text = journal.text();
        int chunks = Math.ceilDiv(text.length(), CHUNK);
        int stored = journal.beganMs() == knownMs ? known.length() : 0;
        for (int chunk = stored / CHUNK; chunk < chunks && stored < text.length(); chunk++) {
            int end = Math.min(text.length(), (chunk + 1) * CHUNK);
            values.write("", nameOf(chunk), text.substring(chunk * CHUNK, end));
        }
        values.write("", WalkNote.ATTRIBUTE, new WalkNote(journal.command(), progress, chunks, journal.beganMs(), node,
                journal.drained().orElse(""), "").text());
        known = text;
        knownMs = journal.beganMs();
    }

    /** Removes the open walk, and any chunks that an interrupted removal has left. */
    public synchronized void delete() throws IOException {
        values.write("", WalkNote.ATTRIBUTE, "");
        int chunks = 0;
        while (!values.read("", nameOf(chunks)).isEmpty()) {
            chunks++;
        }
        while (chunks > 0) {
            values.write("", nameOf(--chunks), "");
        }
        known = "";
        values.write(AttributeClient.PASSING, WalkNote.ENDED, "");
    }

    private static String nameOf(int chunk) {
        return WalkNote.ATTRIBUTE + "-" + chunk;
    }
}

package org.quorate.tools.admin.change;

import java.util.List;
import java.util.Locale;

/** A reason not to make a change, unless the user answers it. */
public record Objection(Key key, String text) {
    /** The kinds of objection. quorate(8) explains each. */
    public enum Key {
        /** No safeguard, but a question that only the user can answer. */
        CONFIRMATION,
        SERVICE_DOWN,
        SERVICE_HARM,
        ABANDONED,
        QUORUM,
        CLUSTER_HARM,
        DATA_LOSS,
        SWITCHOVER_LOSS,
        LAST_REPLICA,
        MISTAKE,
        NODE_LACKS,
        FENCE_DEVICE,
        MARGIN,
        LATER_CHANGES,
        UNAPPLIED_EDIT,
        UNREACHED,
        FOREIGN_NODE,
        SILENT_DAEMON,
        FROZEN_FILES,
        OPEN_DRILL,
        UNPREDICTED,
        /** That rgmanager would not carry the order out. */
        FAILURE;

        /** As the user types it. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** An objection of this kind for each text. */
        public List<Objection> each(List<String> texts) {
            return texts.stream().map(text -> new Objection(this, text)).toList();
        }
    }
}

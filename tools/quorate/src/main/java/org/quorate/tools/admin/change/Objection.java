package org.quorate.tools.admin.change;

import java.util.List;
import java.util.Locale;
import org.quorate.change.Danger;
import org.quorate.prediction.Preview.Hazard;

/** A reason not to make a change, unless the user answers it. */
public record Objection(Key key, String text) {
    static Objection of(Hazard hazard) {
        return new Objection(switch (hazard.kind()) {
            case STRAY_COPY -> Key.STRAY_COPY;
            case UNREADY_INSTANCE -> Key.UNREADY_INSTANCE;
            case PAUSED_DEPENDENT -> Key.PAUSED_DEPENDENT;
            case UNNAMED -> Key.OLDER_RELEASE;
        }, hazard.text());
    }

    static Objection of(Danger danger) {
        return new Objection(switch (danger.kind()) {
            case MEMBER -> Key.REMOVES_MEMBER;
            case VICTIM -> Key.UNFENCED_NODE;
            case OUTDATED_NODE -> Key.OUTDATED_NODE;
            case PAUSED_NODE -> Key.PAUSED_NODE;
            case SHARED_MOUNT -> Key.SHARED_MOUNT;
            case LAST_LINK -> Key.LAST_LINK;
            case QUORUM -> Key.QUORUM;
        }, danger.text());
    }

    /** The kinds of objection. quorate(8) explains each. */
    public enum Key {
        /** No safeguard, but a question that only the user can answer. */
        CONFIRMATION,
        SERVICE_DOWN,
        STRAY_COPY,
        UNREADY_INSTANCE,
        PAUSED_DEPENDENT,
        ABANDONED,
        QUORUM,
        REMOVES_MEMBER,
        UNFENCED_NODE,
        OUTDATED_NODE,
        PAUSED_NODE,
        SHARED_MOUNT,
        LAST_LINK,
        DATA_LOSS,
        SLOT_LOSS,
        UNLOGGED_TABLES,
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
        OLDER_RELEASE,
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

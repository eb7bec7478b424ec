package org.quorate.tools.admin.change;

import java.util.Arrays;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.edit.NewElement;
import org.quorate.config.xml.Element;

/** A cluster.conf after some edits. Each edit keeps the comments and the layout of all else. */
public final class Draft {
    private final byte[] bytes;

    /** One edit. It must not both remove and change an element, or remove and add beside each other. */
    @FunctionalInterface
    public interface Edit {
        /** Notes its changes. The names are those of the file before them. */
        void apply(ClusterEdit edit, Names names) throws WrongInput;
    }

    /** A file as it is. */
    public Draft(byte[] bytes) {
        this.bytes = bytes.clone();
    }

    /** The file after one more edit. */
    public Draft edited(Edit change) throws WrongInput {
        var edit = edit();
        try {
            change.apply(edit, new Names(edit.root()));
            return new Draft(edit.bytes());
        } catch (IllegalArgumentException unwritable) {
            throw new WrongInput(unwritable.getMessage());
        }
    }

    /** The file with a section, such as {@code rm} and then {@code failoverdomains}, and those above it. */
    public Draft withSection(String... path) throws WrongInput {
        var draft = this;
        for (int depth = 0; depth < path.length; depth++) {
            var above = Arrays.copyOf(path, depth);
            String name = path[depth];
            draft = draft.edited((edit, _) -> {
                if (section(edit, above).child(name).isEmpty()) {
                    edit.append(section(edit, above), NewElement.of(name));
                }
            });
        }
        return draft;
    }

    /** A section that {@link #withSection} has ensured. */
    public static Element section(ClusterEdit edit, String... path) {
        var element = edit.root();
        for (String name : path) {
            element = element.child(name).orElseThrow();
        }
        return element;
    }

    /** The same under this version number. */
    public Draft numbered(int version) throws WrongInput {
        return edited((edit, _) -> edit.set(edit.root(), "config_version", Integer.toString(version)));
    }

    /** The file's names. */
    public Names names() throws WrongInput {
        return new Names(edit().root());
    }

    /** All bytes. */
    public byte[] bytes() {
        return bytes.clone();
    }

    private ClusterEdit edit() throws WrongInput {
        return ClusterEdit.of(bytes).orElseThrow(() -> new WrongInput("the file is not well-formed XML"));
    }
}

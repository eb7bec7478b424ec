package org.quorate.tools.pacemaker.cib;

import java.util.ArrayList;
import java.util.List;
import org.quorate.config.xml.Element;
import org.quorate.tools.pacemaker.output.Notes;

/** Reports the attributes and elements that the conversion has not read: one note for each resource or constraint. */
final class Unread {
    /** The depth of nodes, resources and constraints: in a section, which is in the configuration. */
    private static final int ENTRY = 2;

    private Unread() {}

    static void report(Part configuration, Notes notes) {
        report(configuration, 0, notes);
    }

    private static void report(Part owner, int depth, Notes notes) {
        var unread = new ArrayList<String>();
        collect(owner, depth, "", unread, notes);
        if (!unread.isEmpty()) {
            notes.ignored(owner.origin(), "not read, and so without effect: " + String.join(", ", unread));
        }
    }

    /** Only names and ids are quoted, because a value may be a password. */
    private static void collect(Part part, int depth, String where, List<String> unread, Notes notes) {
        if (part.isReported()) {
            return;
        }
        part.written().attributes().stream().map(Element.Attribute::name)
                .filter(name -> !name.equals("id") && !part.hasRead(name))
                .forEach(name -> unread.add("the attribute " + name + where));
        if (!part.written().text().isEmpty()) {
            unread.add("the text" + where);
        }
        for (Part child : part.content()) {
            if (!child.isSeen()) {
                unread.add(label(child) + (child.has("rule") ? " with its rule" : ""));
            } else if (depth < ENTRY || Resources.isResource(child.name())) {
                report(child, depth + 1, notes);
            } else {
                collect(child, depth + 1, " of " + label(child), unread, notes);
            }
        }
    }

    private static String label(Part part) {
        Element written = part.written();
        return written.attribute("name").filter(_ -> part.name().equals("nvpair"))
                .orElseGet(() -> "<" + part.name() + ">" + written.attribute("id").map(id -> " " + id).orElse(""));
    }
}

package org.quorate.conga.legacy;

import org.quorate.config.edit.ClusterEdit;
import org.quorate.conga.config.ConfigText;

/** Writes the elements of ricci 1.0. */
final class Xml {
    private Xml() {}

    /** An element. The content is XML; the attributes are names and values in turn, and are escaped here. */
    static String element(String name, String content, Object... attributes) {
        var text = new StringBuilder("<" + name);
        for (int i = 0; i < attributes.length; i += 2) {
            text.append(" " + attributes[i] + "=\"" + String.valueOf(attributes[i + 1]).replace("&", "&amp;")
                    .replace("<", "&lt;").replace("\"", "&quot;").replaceAll("\\p{Cntrl}", " ") + '"');
        }
        return text + (content.isEmpty() ? "/>" : ">" + content + "</" + name + ">");
    }

    static String value(String name, String type, Object value) {
        return element("var", "", "mutable", false, "name", name, "type", type, "value", value);
    }

    static String nested(String name, String type, String content) {
        return element("var", content, "mutable", false, "name", name, "type", type);
    }

    /** A document without its prolog, to be nested in another. */
    static String rootOf(ConfigText document) {
        var edit = ClusterEdit.of(document.wellFormed().bytes()).orElseThrow();
        return edit.textOf(edit.root());
    }
}

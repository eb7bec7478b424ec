package org.quorate.tools.pacemaker.output;

import org.quorate.config.xml.Element;
import org.quorate.config.xml.Location;

/**
 * A place in one of the imported files.
 *
 * @param id the id of the element, or the name of the setting
 */
public record Origin(Input input, Location at, String id) {
    /** The files that an import reads. */
    public enum Input { CIB, COROSYNC }

    /** An element of the CIB, known by its id or else by its name. */
    public static Origin of(Element element) {
        return new Origin(Input.CIB, element.at(), element.attribute("id", element.name()));
    }

    /** The same place under another name. */
    public Origin named(String name) {
        return new Origin(input, at, name);
    }
}

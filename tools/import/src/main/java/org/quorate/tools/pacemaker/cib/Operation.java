package org.quorate.tools.pacemaker.cib;

import org.quorate.tools.pacemaker.output.Origin;

/**
 * An {@code op} of a resource.
 *
 * @param options    its attributes and meta-attributes, without the defaults
 * @param parameters what the agent gets in this operation only
 */
public record Operation(Part element, String name, Values options, Values parameters) {
    /** Its place and id. */
    public Origin origin() {
        return element.origin();
    }
}

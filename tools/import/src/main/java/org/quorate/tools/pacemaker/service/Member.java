package org.quorate.tools.pacemaker.service;

import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.Set;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;
import org.quorate.tools.pacemaker.resource.Actions;

/** A primitive that becomes part of a service. */
final class Member {
    /** Its place among all members, which follows the CIB. */
    final int index;
    final Resource resource;
    final String name;
    final Actions actions;
    /** For the comments above its service. */
    final Notes notes;
    /** The ids of the constraints that were converted for it. */
    final Set<String> constraints = new LinkedHashSet<>();
    /** Whether it runs on several nodes. A clone that can have only one instance does not. */
    boolean replicated;
    /** Whether something that it must not start without is left out. */
    boolean held;
    /** The nodes from which the CIB bans it, or its promoted role, by their places. */
    final BitSet banned = new BitSet();
    /** Whether it has no location constraint in a cluster that needs one for each node, and so runs nowhere. */
    boolean uninvited;
    /** Whether another service must restart when it does. */
    boolean awaited;
    /** Whether it runs only where an agent has set a node attribute. */
    boolean needsAttribute;

    Member(int index, Resource resource, String name, Actions actions, Notes notes) {
        this.index = index;
        this.resource = resource;
        this.name = name;
        this.actions = actions;
        this.notes = notes;
    }

    /** Reports a constraint that is not converted. If it is mandatory, the service does not start by itself. */
    void drop(Origin constraint, boolean mandatory, String why) {
        notes.dropped(constraint, mandatory, why);
        held |= mandatory;
    }
}

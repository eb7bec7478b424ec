package org.quorate.rgmanager.core.change;

import java.util.Optional;
import org.quorate.rgmanager.core.tree.Resource;
import org.quorate.rgmanager.core.tree.ResourceAttribute;

/** How a resource of an old configuration compares with one of a new configuration. */
enum Comparison {
    OTHER_TYPE, EQUAL, DIFFERENT,
    /** Different, but only in attributes of which a running resource can be told. */
    RECONFIGURED;

    /** By the gravest of their {@link Difference}s. Overridden operations and the attributes of a use make none. */
    static Comparison of(Resource old, Resource now) {
        if (!old.type().equals(now.type())) {
            return OTHER_TYPE;
        }
        var effects = Difference.between(old, now).stream().map(Difference::effect).toList();
        return effects.contains(DIFFERENT) ? DIFFERENT : effects.contains(RECONFIGURED) ? RECONFIGURED : EQUAL;
    }

    /** As RHCS compares, for rg_test: only a new value of an attribute that is marked reconfig spares a restart. */
    static Comparison asRhcs(Resource old, Resource now) {
        if (!old.type().equals(now.type())) {
            return OTHER_TYPE;
        }
        if (old.attributes().size() != now.attributes().size()) {
            return DIFFERENT;
        }
        Comparison result = EQUAL;
        for (ResourceAttribute before : old.attributes()) {
            Optional<ResourceAttribute> after = now.attribute(before.name());
            if (after.isEmpty() || before.differsInKind(after.get())
                    || before.rule().reconfig() != after.get().rule().reconfig()) {
                return DIFFERENT;
            }
            if (!before.value().equals(after.get().value())) {
                if (!before.rule().reconfig()) {
                    return DIFFERENT;
                }
                result = RECONFIGURED;
            }
        }
        return result;
    }
}

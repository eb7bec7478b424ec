package org.quorate.tools.pacemaker.output;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An element of the new cluster.conf, with the comments above it. */
public final class Tag {
    final String name;
    final Map<String, String> attributes = new LinkedHashMap<>();
    final List<Tag> children = new ArrayList<>(0);
    final List<String> comments = new ArrayList<>(0);
    Optional<Origin> origin = Optional.empty();

    /** An empty element. */
    public Tag(String name) {
        this.name = name;
    }

    /** Sets an attribute. */
    public Tag set(String attribute, Object value) {
        attributes.put(attribute, value.toString());
        return this;
    }

    /** Appends a child. */
    public Tag add(Tag child) {
        children.add(child);
        return this;
    }

    /** Appends a child, unless it has no attribute, child or comment. */
    public Tag addUnlessEmpty(Tag child) {
        return child.attributes.isEmpty() && child.children.isEmpty() && child.comments.isEmpty() ? this : add(child);
    }

    /** Adds a comment, which may be any text. */
    public Tag comment(String text) {
        comments.add(text);
        return this;
    }

    /** Names the resource that is left out if the validator refuses this element. */
    public Tag from(Origin resource) {
        origin = Optional.of(resource);
        return this;
    }
}

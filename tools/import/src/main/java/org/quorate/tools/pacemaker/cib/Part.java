package org.quorate.tools.pacemaker.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.config.xml.Element;
import org.quorate.tools.pacemaker.output.Origin;

/**
 * An element of the CIB that remembers what was read of it. The conversion sees the CIB only through this class, so
 * {@link Unread} can report the rest. A method counts as reading what it returns, unless it says otherwise.
 */
public final class Part {
    private final Element element;
    private final Optional<Part> parent;
    private final List<Part> children;
    /** The names of the attributes that were read. */
    private final List<String> read = new ArrayList<>(0);
    /** Whether the element itself, or anything in it, was read. */
    private boolean seen;
    /** Whether a note covers it with all its content. */
    private boolean reported;

    Part(Element element, Optional<Part> parent) {
        this.element = element;
        this.parent = parent;
        this.children = element.children().stream().map(child -> new Part(child, Optional.of(this))).toList();
    }

    /** The name of the element. */
    public String name() {
        return element.name();
    }

    /** Its place and id. */
    public Origin origin() {
        return Origin.of(element);
    }

    /** The value of an attribute. */
    public Optional<String> attribute(String name) {
        return attribute(name, Optional::of);
    }

    /** The value of an attribute, or the default. */
    public String attribute(String name, String otherwise) {
        return attribute(name).orElse(otherwise);
    }

    /** The meaning of an attribute. A value that has none stays unread. */
    public <T> Optional<T> attribute(String name, Function<String, Optional<T>> meaning) {
        Optional<T> meant = element.attribute(name).flatMap(meaning);
        if (meant.isPresent() && !read.contains(name)) {
            read.add(name);
            see();
        }
        return meant;
    }

    /** An attribute in lower case, if it is one of these words. */
    public Optional<String> word(String name, String... known) {
        return attribute(name, value -> Optional.of(value.strip().toLowerCase(Locale.ROOT))
                .filter(List.of(known)::contains));
    }

    /** A truth value, or the default. */
    public boolean is(String name, boolean otherwise) {
        return attribute(name, Values::truth).orElse(otherwise);
    }

    /** A score or count. */
    public Optional<Integer> number(String name) {
        return attribute(name, value -> Score.parse(value).stream().boxed().findFirst());
    }

    /** The children whose names pass a test. */
    public List<Part> children(Predicate<String> wanted) {
        List<Part> found = children.stream().filter(child -> wanted.test(child.name())).toList();
        found.forEach(Part::see);
        return found;
    }

    /** The children of one name. */
    public Stream<Part> children(String name) {
        return children(name::equals).stream();
    }

    /** Whether it has a child of this name, which stays unread. */
    public boolean has(String child) {
        return element.child(child).isPresent();
    }

    /** Records that a note says what becomes of the whole element, so that its content needs none. */
    public void reported() {
        reported = true;
        see();
    }

    /** Records that the element is read, though none of its attributes yet. */
    Part see() {
        if (!seen) {
            seen = true;
            parent.ifPresent(Part::see);
        }
        return this;
    }

    /** The element as it is written. Looking at it reads nothing. */
    Element written() {
        return element;
    }

    /** All children. Listing them reads nothing. */
    List<Part> content() {
        return children;
    }

    boolean isSeen() {
        return seen;
    }

    boolean isReported() {
        return reported;
    }

    boolean hasRead(String attribute) {
        return read.contains(attribute);
    }
}

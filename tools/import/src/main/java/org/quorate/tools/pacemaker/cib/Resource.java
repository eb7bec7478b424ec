package org.quorate.tools.pacemaker.cib;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.output.Origin;

/** A primitive, group, clone or bundle. Two are equal only if they are the same, because ids can repeat. */
public final class Resource {
    /** The kinds of resources. A promotable resource is a clone, and an unknown element counts as a bundle. */
    public enum Kind { PRIMITIVE, GROUP, CLONE, BUNDLE }

    /**
     * What the element and its template say.
     *
     * @param options    its own meta-attributes
     * @param inherited  the same with those of its parents and the defaults
     * @param parameters with those of its parents
     */
    public record Settings(Agent agent, Values options, Values inherited, Values parameters, Values utilization,
            List<Operation> operations) {}

    private final Part element;
    private final Origin origin;
    private final Kind kind;
    private final Optional<Resource> parent;
    private final Settings settings;
    private final Optional<Copies> copies;
    private final List<Resource> children = new ArrayList<>(0);

    private Resource(Part element, Origin origin, Kind kind, Optional<Resource> parent, Settings settings,
            Optional<Copies> copies) {
        this.element = element;
        this.origin = origin;
        this.copies = copies;
        this.kind = kind;
        this.parent = parent;
        this.settings = settings;
    }

    /** Creates a resource as the last child of its parent. */
    static Resource create(Part element, Kind kind, Optional<Resource> parent, Settings settings) {
        var resource = new Resource(element, element.origin(), kind, parent, settings, Optional.empty());
        parent.ifPresent(above -> above.children.add(resource));
        return resource;
    }

    /** One instance of this resource and its content, in which a clone is a group. The ids end with the number. */
    Resource copy(Copies all, int number, Optional<Resource> above) {
        var own = new Settings(agent(), settings.options(), settings.inherited(), all.parameters(this, number),
                settings.utilization(), settings.operations());
        var copy = new Resource(element, origin.named(id() + "-" + number), kind == Kind.CLONE ? Kind.GROUP : kind,
                above, own, Optional.of(all));
        children.forEach(child -> copy.children.add(child.copy(all, number, Optional.of(copy))));
        return copy;
    }

    /** The unique clone of which it is one instance, or part of one. */
    public Optional<Copies> copies() {
        return copies;
    }

    public Part element() {
        return element;
    }

    public Origin origin() {
        return origin;
    }

    public String id() {
        return origin.id();
    }

    public Kind kind() {
        return kind;
    }

    public Settings settings() {
        return settings;
    }

    public Agent agent() {
        return settings.agent();
    }

    public Values parameters() {
        return settings.parameters();
    }

    public List<Resource> children() {
        return Collections.unmodifiableList(children);
    }

    /** This resource and all that it contains, each before its children. */
    Stream<Resource> subtree() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(Resource::subtree));
    }

    /** This resource, its parent, and so on. */
    public Stream<Resource> lineage() {
        return Stream.concat(Stream.of(this), parent.stream().flatMap(Resource::lineage));
    }

    /** The outermost resource that contains this one, or itself. */
    public Resource top() {
        return parent.map(Resource::top).orElse(this);
    }

    /** This resource or the nearest one around it that is of a kind. */
    public Optional<Resource> enclosing(Kind wanted) {
        return kind == wanted ? Optional.of(this) : parent.flatMap(above -> above.enclosing(wanted));
    }

    /** Whether it is a promotable clone, or part of one. */
    public boolean isPromotable() {
        return enclosing(Kind.CLONE).filter(clone -> clone.settings.options().is("promotable", false)).isPresent();
    }

    /** Whether it is a clone whose instances differ by their numbers, or part of one. */
    public boolean isUnique() {
        return enclosing(Kind.CLONE).filter(clone -> clone.settings.inherited().is("globally-unique", false))
                .isPresent();
    }

    /** Whether Pacemaker starts and stops it. */
    public boolean isManaged() {
        return settings.inherited().is("is-managed", true) && !settings.inherited().is("maintenance", false);
    }

    /** Whether its failure may move the resources that it is colocated with, unless a constraint says otherwise. */
    public boolean isCritical() {
        return settings.inherited().is("critical", true);
    }

    /** Whether its {@code target-role} is Stopped. */
    public boolean isStopped() {
        return Role.of(settings.inherited().word("target-role", "")) == Role.STOPPED;
    }
}

package org.quorate.rgmanager.core.tree;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.rule.ResourceRule;

/**
 * A configured thing of a type. It is defined once and may be used at several places of the tree.
 *
 * <p>Attributes and operations never change; the marks and the uses do, in the hands of the core that owns the tree.
 */
public final class Resource {
    private final ResourceRule rule;
    /** Immutable and never empty; the first one names the resource. */
    private final List<ResourceAttribute> attributes;
    /** The agent's actions with the overrides of cluster.conf; immutable. */
    private final List<ActionRule> actions;
    private final boolean inline;
    /** The tree nodes that use it, within its type's maxinstances; fixed once the tree is built. */
    private final List<TreeNode> uses = new ArrayList<>();
    /** What a change of configuration does to it; marks are only added. */
    private final Set<Mark> marks = EnumSet.noneOf(Mark.class);
    /** Whether its use is declared non-critical; false if it has several uses. */
    private boolean nonCritical;
    /** Whether it is the root of a service's instance; fixed once the tree is built. */
    private boolean instance;
    /** Whether a traversal is starting or stopping it; other traversals wait meanwhile. */
    private Hold hold = new Hold();
    /** Why it must not be started; the first reason stays. */
    private Optional<String> refusal;

    private static final class Hold {
        /** Whether a traversal has it. */
        private boolean taken;
    }

    Resource(ResourceRule rule, List<ResourceAttribute> attributes, List<ActionRule> actions, boolean inline) {
        if (attributes.isEmpty()) {
            throw new IllegalArgumentException("a resource of type " + rule.type() + " without any attribute");
        }
        this.rule = rule;
        this.attributes = List.copyOf(attributes);
        this.actions = List.copyOf(actions);
        this.inline = inline;
        this.refusal = Optional.empty();
    }

    /** Its type's rule. */
    public ResourceRule rule() {
        return rule;
    }

    /** Its type's name. */
    public String type() {
        return rule.type();
    }

    /** The value of its first attribute, which is the primary one where the type has one: what it is called by. */
    public String name() {
        return attributes.getFirst().value();
    }

    /** Type and name, {@code fs:data}. */
    public String fullName() {
        return type() + ":" + name();
    }

    /** Those that it has: configured, defaulted or inherited; in the type's order. */
    public List<ResourceAttribute> attributes() {
        return attributes;
    }

    /** The attribute of a name. */
    public Optional<ResourceAttribute> attribute(String attribute) {
        // A loop, because an update asks this for every attribute of every resource.
        for (var one : attributes) {
            if (one.name().equals(attribute)) {
                return Optional.of(one);
            }
        }
        return Optional.empty();
    }

    /** A property that rgmanager itself reads, such as {@code recovery}: an inherited one counts as absent. */
    public Optional<String> property(String attribute) {
        return attribute(attribute).filter(a -> !a.inherited()).map(ResourceAttribute::value);
    }

    /** The operations that its agent declares, with what its definition overrides. */
    public List<ActionRule> actions() {
        return actions;
    }

    /** The declared operation of a name and depth. */
    public Optional<ActionRule> action(String action, int depth) {
        return actions.stream().filter(a -> a.name().equals(action) && a.depth() == depth).findFirst();
    }

    /** Whether it is defined where it is used and cannot be referred to. */
    public boolean inline() {
        return inline;
    }

    /** Why it is not started as a plain resource, if so: for what its type is, or for what another resource has. */
    public Optional<String> refusal() {
        return rule.refusal().or(() -> refusal);
    }

    /**
     * Why it is not started where it is used by this node, if so: what its OCF agent wants to be unique would be there
     * twice if two services had it. As with a resource of our own that has one instance, the first that refers to it
     * has it.
     */
    public Optional<String> refusalOf(TreeNode use) {
        return (use.role() == Role.PLAIN ? refusal() : refusal).or(() -> rule.groups().stream()
                .flatMap(group -> group.of(this::property).stream())
                .filter(_ -> uses.getFirst() != use.original()).findFirst()
                .map(own -> "its agent requires " + own + " to be unique, and "
                        + rootOf(uses.getFirst()).resource().fullName() + " refers to it already; define another one"));
    }

    /** The root of this service's instance on a node. */
    Resource instanceOn(int node) {
        var renamed = new ArrayList<>(attributes);
        renamed.set(0, new ResourceAttribute(attributes.getFirst().rule(), ServiceSettings.instanceName(name(), node),
                false));
        var root = new Resource(rule, renamed, actions, inline);
        root.instance = true;
        return root;
    }

    boolean isInstance() {
        return instance;
    }

    static TreeNode rootOf(TreeNode node) {
        return node.parent().map(Resource::rootOf).orElse(node);
    }

    void refuse(String why) {
        refusal = refusal.or(() -> Optional.of(why));
    }

    /** Where it is used, in the order in which the tree was built. */
    public List<TreeNode> uses() {
        return Collections.unmodifiableList(uses);
    }

    /** What a new configuration does to it. */
    public Set<Mark> marks() {
        return Collections.unmodifiableSet(marks);
    }

    public void mark(Mark mark) {
        marks.add(mark);
    }

    public boolean isMarked(Mark mark) {
        return marks.contains(mark);
    }

    boolean nonCritical() {
        return nonCritical;
    }

    void nonCritical(boolean is) {
        nonCritical = is;
    }

    void usedBy(TreeNode node) {
        uses.add(node);
    }

    boolean usesLeft() {
        return rule.maxInstances() == 0 || uses.size() < rule.maxInstances();
    }

    /** Whether another traversal is starting or stopping it right now. */
    public boolean held() {
        return hold.taken;
    }

    public void held(boolean is) {
        hold.taken = is;
    }

    /** From now on, a traversal that holds this resource in an older configuration holds it here too. */
    void shareHold(Resource old) {
        hold = old.hold;
    }

    @Override
    public String toString() {
        return fullName();
    }
}

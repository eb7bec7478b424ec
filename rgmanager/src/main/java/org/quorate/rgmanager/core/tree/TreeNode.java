package org.quorate.rgmanager.core.tree;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.config.ProbeExemption;
import org.quorate.config.xml.LeadingNumber;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.rule.AgentDuration;
import org.quorate.rgmanager.core.rule.ParameterRule;
import org.quorate.rgmanager.core.rule.ResourceRule;

/** One use of a resource in the tree, and what is known of it on this node. The traversal that visits it changes it. */
public final class TreeNode {
    /** So many letters of the type count where an attribute says whose value it takes. */
    private static final int LONGEST_TYPE = 31;

    private final Resource resource;
    private final Optional<TreeNode> parent;
    private final NodeTraits traits;
    private final Role role;
    private final Optional<Threshold> tolerance;
    private final Optional<Threshold> restarts;
    /** Declared child types first, then the rest; fixed once the tree is built. */
    private final List<TreeNode> children = new ArrayList<>();
    private final CheckMemory checks = new CheckMemory();
    /** What is known of it on this node; the same object in later configurations that leave its service alone. */
    private Local local = new Local();
    /** The use in the first instance that this one repeats for another node, or else itself; fixed once built. */
    private TreeNode original = this;

    private static final class Local {
        /** Work that a change or a failed check left for a conditional traversal. */
        private final Set<Mark> marks = EnumSet.noneOf(Mark.class);
        /** The state on this node only; carried over to a new configuration that keeps the resource. */
        private ResourceState state = ResourceState.STOPPED;
        /** What this node may have started of it; carried over together with {@link #state}. */
        private Footprint footprint = Footprint.NONE;
        /** The attributes that it runs with, from an update until its reload has succeeded or it has stopped. */
        private Optional<List<ResourceAttribute>> former = Optional.empty();
    }

    TreeNode(Resource resource, Optional<TreeNode> parent, NodeTraits traits, Role role) {
        this.role = role;
        this.resource = resource;
        this.parent = parent;
        this.traits = traits;
        tolerance = traits.tolerance();
        restarts = parent.isPresent() ? traits.restarts() : restartsOfRoot(resource);
    }

    private static Optional<Threshold> restartsOfRoot(Resource resource) {
        int limit = resource.property("max_restarts").map(LeadingNumber::of).orElse(0);
        Duration expiry = resource.property("restart_expire_time").map(AgentDuration::parse).orElse(Duration.ZERO);
        return limit > 0 ? Optional.of(new Threshold(limit, expiry)) : Optional.empty();
    }

    /** What is used. */
    public Resource resource() {
        return resource;
    }

    public Role role() {
        return role;
    }

    TreeNode original() {
        return original;
    }

    /** The same use, with all below it, in the instance of another node. */
    void repeatBelow(TreeNode above) {
        var copy = new TreeNode(resource, Optional.of(above), traits, role);
        copy.original = this;
        resource.usedBy(copy);
        above.add(copy);
        children.forEach(child -> child.repeatBelow(copy));
    }

    /** The use that promotes this one, below a node of the primary's tree. */
    TreeNode promotionBelow(TreeNode above) {
        var promotion = new TreeNode(resource, Optional.of(above), traits.ofRoot(), Role.PROMOTION);
        promotion.original = this;
        above.add(promotion);
        return promotion;
    }

    /** The type that orders its children: below a promotion they start as they would below the service. */
    public ResourceRule ruleForChildren() {
        return role == Role.PROMOTION ? parent.orElseThrow().ruleForChildren() : resource.rule();
    }

    /** The node above; none for a root. */
    public Optional<TreeNode> parent() {
        return parent;
    }

    /** In the order in which they were found: declared types first, then the rest. */
    public List<TreeNode> children() {
        return Collections.unmodifiableList(children);
    }

    void add(TreeNode child) {
        children.add(child);
    }

    /** Names from the root down to this node, {@code service:web/fs:data}; for display. */
    public String path() {
        return parent.map(p -> p.path() + "/").orElse("") + resource.fullName();
    }

    /**
     * What keeps it from running on this machine whatever else happens: it, or something below it, has no agent here.
     * To be read before the name of the machine.
     */
    public Optional<String> lacking() {
        return AbsentAgent.below(this);
    }

    /** Whether it is a service that can move to another node while it runs: a root without children. */
    public boolean migratable() {
        return parent.isEmpty() && children.isEmpty() && resource.action("migrate", 0).isPresent();
    }

    /** Whether its failure is repaired without its siblings. Only a plan may restart what can be promoted. */
    public boolean independent() {
        return (traits.independent() || traits.nonCritical()) && subtree().noneMatch(use -> use.role == Role.REPLICA);
    }

    /** Whether the service goes on without it where repair does not help. */
    public boolean nonCritical() {
        return traits.nonCritical();
    }

    /** Whether an agent that takes longer than declared is killed. */
    public boolean enforceTimeouts() {
        return traits.enforceTimeouts();
    }

    /**
     * The pid file of its main process: by {@code __pid_file}, by a parameter, or by its agent's default for one.
     * Only {@code __pid_file} gives something other than an absolute path, which means that nothing is watched.
     */
    public Optional<String> pidFile() {
        if (role == Role.PROMOTION) {
            // The instance watches the process.
            return Optional.of("none");
        }
        return traits.pidFile()
                .or(() -> resource.attributes().stream().filter(a -> ParameterRule.namesPidFile(a.name()))
                        .flatMap(a -> value(a).stream()).filter(path -> path.startsWith("/")).findFirst())
                .or(resource.rule()::pidFile);
    }

    /** Whether {@code __keep_processes} lets its stop leave processes behind; empty without that attribute. */
    public Optional<Boolean> keepsProcesses() {
        return traits.keepsProcesses();
    }

    /** Its health check. That of a promoted resource is its instance's, and a service itself has none. */
    public Optional<HealthCheck> health() {
        return traits.health().filter(_ -> role != Role.PROMOTION && !resource.type().equals("service"));
    }

    /** Whether cluster.conf lets it be probed on a node. The word of its service counts for it, and no other's. */
    public boolean isProbedOn(String node) {
        return !ProbeExemption.covers(traits.noProbeOn(), node)
                && !ProbeExemption.covers(root().traits.noProbeOn(), node);
    }

    private TreeNode root() {
        return parent.map(TreeNode::root).orElse(this);
    }

    /** Failed checks that are overlooked. */
    public Optional<Threshold> tolerance() {
        return tolerance;
    }

    /** How often it may be restarted in place: a root by its service, a node by its subtree; none is for ever. */
    public Optional<Threshold> restarts() {
        return restarts;
    }

    public CheckMemory checks() {
        return checks;
    }

    /** What is known of it. */
    public ResourceState state() {
        return local.state;
    }

    public void state(ResourceState now) {
        local.state = now;
    }

    /** What is to happen to it. */
    public Set<Mark> marks() {
        return Collections.unmodifiableSet(local.marks);
    }

    public boolean isMarked(Mark mark) {
        return local.marks.contains(mark);
    }

    /** Whether it came with a new configuration, and is started once it runs nowhere else. */
    public boolean isNew() {
        return local.state == ResourceState.STOPPED && isMarked(Mark.NEEDSTART);
    }

    public void mark(Mark mark) {
        local.marks.add(mark);
    }

    public void clear(Mark mark) {
        local.marks.remove(mark);
    }

    /** Whether it was started here and not stopped since, whatever its checks say. */
    public boolean inUse() {
        return local.footprint == Footprint.STARTED;
    }

    public Footprint footprint() {
        return local.footprint;
    }

    public void footprint(Footprint now) {
        local.footprint = now;
    }

    /** Something of it may run here from now on, though no start has succeeded. */
    public void mayHaveStarted() {
        if (!local.footprint.mayRun()) {
            local.footprint = Footprint.POSSIBLE;
        }
    }

    /** Nothing of it runs here. */
    public void stopped() {
        runsAsDefined();
        if (local.footprint.mayRun()) {
            local.footprint = Footprint.NONE;
        }
    }

    /** The attributes that the running resource has. They differ from its definition until a reload has succeeded. */
    public List<ResourceAttribute> runningAttributes() {
        return local.former.orElse(resource.attributes());
    }

    /** It has been started or reloaded by its definition. */
    public void runsAsDefined() {
        local.former = Optional.empty();
    }

    /** Whether it still runs with former attributes, because its reload has failed. */
    public boolean missedReload() {
        return local.former.isPresent() && !isMarked(Mark.RECONFIG);
    }

    /** Whether it belongs to the instance of a service on some node. */
    public boolean isOfInstance() {
        return Resource.rootOf(this).resource.isInstance();
    }

    /** This node and all below it, parents first. */
    public Stream<TreeNode> subtree() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(TreeNode::subtree));
    }

    /** How many other uses of the same resource were started on this node: agents then leave shared things alone. */
    public long otherUses() {
        return resource.uses().stream().filter(use -> use != this && use.inUse()).count();
    }

    /** Nothing is to happen to it or to anything below. */
    public void unmark() {
        local.marks.clear();
        children.forEach(TreeNode::unmark);
    }

    /** Takes over what is known of its predecessor in another configuration, and the failures counted there. */
    public void takeOver(TreeNode old) {
        local.state = old.local.state;
        local.footprint = old.local.footprint;
        boolean awaitsReload = isMarked(Mark.RECONFIG) && resource.rule().api() == AgentApi.OCF && old.inUse();
        local.former = awaitsReload ? Optional.of(old.runningAttributes()) : old.local.former;
        keepCounts(old);
    }

    private void keepCounts(TreeNode old) {
        tolerance.ifPresent(count -> old.tolerance.ifPresent(count::continueFrom));
        restarts.ifPresent(count -> old.restarts.ifPresent(count::continueFrom));
    }

    /** Takes over what is known of the same use, with all below, in another reading of the same configuration. */
    public void likewise(TreeNode other) {
        assert children.size() == other.children.size() : path() + " is another node than " + other.path();
        takeOver(other);
        for (int i = 0; i < children.size(); i++) {
            children.get(i).likewise(other.children.get(i));
        }
    }

    /**
     * Becomes the successor of an equal subtree in the configuration before. A traversal that is still under way there
     * changes what is known here, and holds the same resources.
     */
    public void continueFrom(TreeNode old) {
        local = old.local;
        keepCounts(old);
        resource.shareHold(old.resource);
        for (int i = 0; i < children.size(); i++) {
            children.get(i).continueFrom(old.children.get(i));
        }
    }

    /** Changes state and marks of the whole subtree. */
    public void markSubtree(ResourceState now, Set<Mark> added) {
        local.state = now;
        local.marks.addAll(added);
        children.forEach(child -> child.markSubtree(now, added));
    }

    /** Out of service with its subtree, and nothing is left to be done to it. */
    public void disableSubtree() {
        local.state = ResourceState.DISABLED;
        local.marks.clear();
        children.forEach(TreeNode::disableSubtree);
    }

    /**
     * The value of an attribute here, climbing for inherited ones.
     *
     * @return empty if the resource lacks it or no ancestor supplies it
     */
    public Optional<String> value(String attribute) {
        return resource.attribute(attribute).flatMap(this::value);
    }

    public Optional<String> value(ResourceAttribute attribute) {
        if (!attribute.inherited()) {
            return Optional.of(attribute.value());
        }
        int percent = attribute.value().indexOf('%');
        String wanted = attribute.value().substring(percent + 1);
        return (percent < 0 ? parent : ancestor(attribute.value().substring(0, Math.min(percent, LONGEST_TYPE))))
                .flatMap(giver -> giver.value(wanted));
    }

    private Optional<TreeNode> ancestor(String type) {
        return parent.flatMap(p -> p.resource.type().equalsIgnoreCase(type) ? parent : p.ancestor(type));
    }

    @Override
    public String toString() {
        return path();
    }
}

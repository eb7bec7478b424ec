package org.quorate.rgmanager.core.tree;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The uses of resources: each root is a service, and what is below a node needs it. */
public final class ResourceTree {
    /** The services in document order; fixed once the tree is built. */
    private final List<TreeNode> roots = new ArrayList<>();
    /** The first root of each type and name; fixed once the tree is built. */
    private final Map<String, TreeNode> byName = new LinkedHashMap<>();

    /** In document order. */
    public List<TreeNode> roots() {
        return Collections.unmodifiableList(roots);
    }

    void add(TreeNode root) {
        roots.add(root);
        byName.putIfAbsent(root.resource().fullName(), root);
    }

    /** The roots at or below which a resource is used, in document order. */
    public List<TreeNode> rootsUsing(Resource resource) {
        return resource.uses().stream().map(Resource::rootOf).distinct().toList();
    }

    /** The root of a type and name. */
    public Optional<TreeNode> root(String type, String name) {
        return Optional.ofNullable(byName.get(type + ":" + name));
    }

    /**
     * Takes a root over that was started here by someone before, as a daemon finds its services after a crash.
     * Otherwise what this root shares with others would count as unused, and stopping one would take it from all.
     */
    public void adopt(TreeNode root) {
        root.state(ResourceState.STARTED);
        root.footprint(Footprint.STARTED);
        root.children().forEach(this::adopt);
    }

    /** Takes back what {@link #adopt} said of a root: it does not run here. */
    public void release(TreeNode root) {
        root.state(ResourceState.STOPPED);
        root.stopped();
        root.children().forEach(this::release);
    }
}

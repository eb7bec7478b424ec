package org.quorate.rgmanager.core.change;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.quorate.rgmanager.core.tree.Mark;
import org.quorate.rgmanager.core.tree.Resource;
import org.quorate.rgmanager.core.tree.ResourceConfiguration;
import org.quorate.rgmanager.core.tree.ResourceList;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.ResourceTree;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The difference between two configurations. Marks are put on both: the old one is stopped by them, the new one
 * started.
 */
public final class Delta {
    /** What is done to a root of the old configuration by the node that runs it. */
    public enum Down {
        /** It is stopped as a whole. */
        DISABLE,
        /** What is marked in it is stopped. */
        CONDITIONAL_STOP,
        /** It went away and is left running: a VM that its type wants left alone. */
        LEAVE
    }

    /** What is done to a root of the new configuration. */
    public enum Up {
        /** It is new or replaced: everywhere all of it is stopped, so that it begins from nothing. */
        INITIALIZE,
        /** The node that runs it starts what is marked in it. */
        CONDITIONAL_START,
        /** It is new, and its type wants nothing done before its first start. */
        LEAVE
    }

    private record Pair(TreeNode old, TreeNode now) {}

    private final ResourceTree next;
    private final BiFunction<Resource, Resource, Comparison> compare;
    /** Whether the marks of the resources are this delta's. Otherwise they are left over from other updates. */
    private final boolean marksResources;
    /** Tree nodes that both configurations share; fixed once the trees are marked. */
    private final List<Pair> common = new ArrayList<>();
    /** The old node of each pair in {@link #common}. */
    private final Set<TreeNode> staying = new LinkedHashSet<>();

    private Delta(ResourceTree next, BiFunction<Resource, Resource, Comparison> compare, boolean marksResources) {
        this.marksResources = marksResources;
        this.next = next;
        this.compare = compare;
    }

    /** Marks resources and trees of both configurations. */
    public static Delta mark(ResourceConfiguration old, ResourceConfiguration now) {
        return mark(old, now, Comparison::of);
    }

    /** Marks them as RHCS does, which restarts more. */
    public static Delta markAsRhcs(ResourceConfiguration old, ResourceConfiguration now) {
        return mark(old, now, Comparison::asRhcs);
    }

    private static Delta mark(ResourceConfiguration old, ResourceConfiguration now,
            BiFunction<Resource, Resource, Comparison> compare) {
        Delta delta = new Delta(now.tree(), compare, true);
        delta.markResources(old.resources(), now.resources());
        delta.markTrees(old.tree().roots(), now.tree().roots());
        return delta;
    }

    /** Marks two trees of one service, and nothing that other services use. Earlier marks of both are removed. */
    public static Delta markService(TreeNode old, TreeNode now, ResourceTree next) {
        old.unmark();
        now.unmark();
        Delta delta = new Delta(next, Comparison::of, false);
        delta.markTrees(List.of(old), List.of(now));
        return delta;
    }

    private void markResources(ResourceList old, ResourceList now) {
        Set<Resource> partners = new LinkedHashSet<>();
        for (Resource before : old.all()) {
            Optional<Resource> after = now.refer(before.type(), before.name());
            after.ifPresent(partners::add);
            if (after.isEmpty()) {
                before.mark(Mark.NEEDSTOP);
                continue;
            }
            switch (compare.apply(before, after.get())) {
                case EQUAL -> {}
                case RECONFIGURED -> {
                    after.get().mark(Mark.NEEDSTART);
                    after.get().mark(Mark.RECONFIG);
                }
                case DIFFERENT, OTHER_TYPE -> {
                    before.mark(Mark.NEEDSTOP);
                    after.get().mark(Mark.NEEDSTART);
                }
            }
        }
        now.all().stream().filter(r -> !partners.contains(r)).forEach(r -> r.mark(Mark.NEEDSTART));
    }

    /** The order of siblings plays no part. */
    private void markTrees(List<TreeNode> old, List<TreeNode> now) {
        Set<TreeNode> found = new LinkedHashSet<>();
        var candidates = now.stream().collect(Collectors.groupingBy(Delta::fixedName, TreeMap::new,
                Collectors.toList()));
        for (TreeNode before : old) {
            boolean stays = false;
            if (before.role() == Role.PROMOTION || !marksResources || !before.resource().isMarked(Mark.NEEDSTOP)) {
                for (TreeNode after : candidates.getOrDefault(fixedName(before), List.of())) {
                    stays |= meet(before, after, found);
                }
            }
            if (!stays) {
                before.mark(Mark.NEEDSTOP);
            }
        }
        now.stream().filter(after -> !found.contains(after)).forEach(after -> after.mark(Mark.NEEDSTART));
    }

    /** A key shared by all nodes that can {@link #meet}: the type, and the name unless that can be reconfigured. */
    private static String fixedName(TreeNode node) {
        Resource resource = node.resource();
        var first = resource.attributes().getFirst().rule();
        return first.primary() && !first.reconfig() ? resource.fullName() : resource.type();
    }

    /** Whether the two are uses of what is common to both configurations. */
    private boolean meet(TreeNode before, TreeNode after, Set<TreeNode> found) {
        // A promotion is operated as its instance is, so a change of the resource reaches it with that.
        boolean promotions = before.role() == Role.PROMOTION && after.role() == Role.PROMOTION;
        Comparison comparison = promotions ? Comparison.EQUAL : compare.apply(before.resource(), after.resource());
        boolean fresh = marksResources && !promotions && after.resource().isMarked(Mark.NEEDSTART)
                && !after.resource().isMarked(Mark.RECONFIG);
        if (fresh || comparison == Comparison.OTHER_TYPE || comparison == Comparison.DIFFERENT) {
            return false;
        }
        found.add(after);
        common.add(new Pair(before, after));
        staying.add(before);
        if (comparison == Comparison.RECONFIGURED) {
            after.mark(Mark.NEEDSTART);
            after.mark(Mark.RECONFIG);
        }
        markTrees(before.children(), after.children());
        return true;
    }

    /** What is done to a root of the old configuration, before the new one takes effect. */
    public Down down(TreeNode root) {
        Resource resource = root.resource();
        if (!resource.isMarked(Mark.NEEDSTOP)) {
            return Down.CONDITIONAL_STOP;
        }
        boolean goesAway = next.root(resource.type(), resource.name()).isEmpty();
        return goesAway && root.migratable() && !resource.rule().destroyOnDelete() ? Down.LEAVE : Down.DISABLE;
    }

    /** What is done to a root of the new configuration, once it has taken effect. */
    public Up up(TreeNode root) {
        Resource resource = root.resource();
        if (!resource.isMarked(Mark.NEEDSTART) || resource.isMarked(Mark.RECONFIG)) {
            return Up.CONDITIONAL_START;
        }
        return root.migratable() && !resource.rule().initOnAdd() ? Up.LEAVE : Up.INITIALIZE;
    }

    /**
     * Whether a resource of an old root may run, and the new configuration has no place for it. One that the service
     * has given up for good does not count: its own lock stays.
     */
    public boolean leavesBehind(TreeNode root) {
        return root.subtree().anyMatch(use -> use.footprint().mayRun() && use.state() != ResourceState.DISABLED
                && !staying.contains(use));
    }

    /**
     * Tells the new tree what is started, once the old one has been stopped where it is marked. Before that the old
     * tree still changes.
     */
    public void carryOver() {
        for (Pair pair : common) {
            pair.now().takeOver(pair.old());
            if (pair.old().isMarked(Mark.NEEDSTART) && pair.old().state() == ResourceState.STOPPED) {
                // It was new already, and nobody has started it yet.
                pair.now().mark(Mark.NEEDSTART);
                if (pair.now().parent().isPresent()) {
                    pair.now().clear(Mark.RECONFIG);
                }
            }
        }
    }
}

package org.quorate.rgmanager.core.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.config.resource.HealthTarget;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * Says after which start of one traversal a health check is awaited. That is the start of its own resource, unless the
 * check may ask an address of the service that comes later: it could never pass before that.
 */
final class HealthWaits {
    /** The resources that have a health check; never changed. */
    private final List<TreeNode> checked;
    private final Optional<TreeNode> root;
    /** The paths whose starts have begun. */
    private final List<String> begun = new ArrayList<>();
    /** The resources whose checks are put off, by the path of the address that each waits for. */
    private final SortedMap<String, TreeNode> putOff = new TreeMap<>();

    HealthWaits(List<TreeNode> checked, Optional<TreeNode> root) {
        this.checked = checked;
        this.root = root;
    }

    /** The start at this path begins; the resource whose check is to pass before that start ends. */
    Optional<TreeNode> begins(String path) {
        if (checked.isEmpty()) {
            return Optional.empty();
        }
        begun.add(path);
        var due = checked.stream().filter(use -> use.path().equals(path)).findFirst()
                .or(() -> Optional.ofNullable(putOff.remove(path)));
        var address = due.flatMap(this::missingAddress);
        address.ifPresent(later -> putOff.put(later.path(), due.orElseThrow()));
        return due.filter(_ -> address.isEmpty());
    }

    private Optional<TreeNode> missingAddress(TreeNode use) {
        var target = HealthTarget.parse(use.health().orElseThrow().target()).orElseThrow();
        return root.stream().flatMap(TreeNode::subtree)
                .filter(other -> other.state() != ResourceState.STARTED && !begun.contains(other.path())
                        && other.role() == use.role())
                .filter(other -> addressOf(other).filter(target::mayAsk).isPresent()).findFirst();
    }

    /** OCF agents call it {@code ip}. */
    private static Optional<String> addressOf(TreeNode use) {
        return use.value(use.resource().type().equals("ip") ? "address" : "ip").filter(text -> !text.isBlank())
                .map(text -> text.replaceFirst("/.*", ""));
    }
}

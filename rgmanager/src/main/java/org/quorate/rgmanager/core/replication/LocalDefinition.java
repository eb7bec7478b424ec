package org.quorate.rgmanager.core.replication;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.change.InstanceChange;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.tree.Mark;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/** Compares this node's instance of a service with the configuration in use, and publishes its {@link RollStage}. */
final class LocalDefinition {
    private final Instances instances;
    private final CoreContext context;
    private final Workers workers;
    private final AttributeWrites attributes;
    private final ServiceName instance;
    /** What was published last. */
    private Optional<RollStage> stage = Optional.empty();

    LocalDefinition(Instances instances, Workers workers, AttributeWrites attributes) {
        this.instances = instances;
        this.workers = workers;
        this.attributes = attributes;
        context = instances.context();
        instance = instances.on(context.self());
    }

    /** Something of the service has changed. */
    void look() {
        if (!context.configuration().replicated().has(instances.service())) {
            stage = Optional.empty();
        } else if (instances.mayRun(context.self()) && isOutdated()) {
            stage = Optional.of(RollStage.OUTDATED);
        } else {
            followUndoneUpdate();
            stage = Optional.of(RollStage.UNCHECKED).filter(_ -> isInRoll() && isUnchecked());
        }
        attributes.keep(AttributeNames.rollStage(instances.service()),
                stage.map(one -> one.against(context.configuration().version())));
    }

    /** Whether a reload is due or running, which may yet leave the instance outdated. */
    boolean isReloading() {
        return instances.runs(context.self()) && resources().anyMatch(use -> use.isMarked(Mark.RECONFIG));
    }

    private boolean isOutdated() {
        return resources().anyMatch(TreeNode::missedReload) || workers.find(instance).flatMap(Worker::keptConfiguration)
                .filter(kept -> InstanceChange.of(kept, context.configuration(), instance) != InstanceChange.NONE)
                .isPresent();
    }

    /** After an update that was taken back, later ones are to reach the instance as if there had been none. */
    private void followUndoneUpdate() {
        workers.find(instance).filter(worker -> worker.keptConfiguration().isPresent() && worker.isIdle()
                && instances.runs(context.self()) && !context.reconfiguring(instance))
                .ifPresent(Worker::dropKeptConfiguration);
    }

    /** An instance that starts for another reason while others are outdated also tries the new definition. */
    private boolean isInRoll() {
        return stage.isPresent() || !instances.nodes(instances::isOutdated).isEmpty();
    }

    private boolean isUnchecked() {
        return instances.runs(context.self())
                ? !resources().allMatch(use -> use.state() == ResourceState.DISABLED
                        || use.checks().hasPassed(use.resource().actions()))
                : instances.lacksInstance(context.self());
    }

    private Stream<TreeNode> resources() {
        return workers.find(instance).flatMap(Worker::configuration).flatMap(by -> by.root(instance)).stream()
                .flatMap(TreeNode::subtree);
    }
}

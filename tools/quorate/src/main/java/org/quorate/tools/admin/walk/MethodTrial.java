package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.fencing.ReservationKey;
import org.quorate.proof.Provable;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.fence.FenceAction;
import org.quorate.tools.fence.FenceClaim;
import org.quorate.tools.fence.LocalAgents;

/** One run of a step's fence method, with the claims that hold fenced back meanwhile. */
final class MethodTrial implements AutoCloseable {
    private final StepContext context;
    private final FenceAction action;
    private final FenceClaim claim;
    private final List<FenceClaim> bystanders;
    private final List<String> reasons = new ArrayList<>();
    private final List<FenceAction.Hit> hits = new ArrayList<>();

    /** Waits for the claims on the step's node and on these other members. */
    MethodTrial(StepContext context, List<String> others) throws IOException {
        this.context = context;
        var config = context.active().config();
        var step = context.step();
        action = new FenceAction(LocalAgents.begin(ActiveConfig.PROGRAM).catalogue(),
                ReservationKey.complete(config).stream().filter(one -> one.name().equals(step.node())).findFirst()
                        .filter(_ -> new Provable(config).method(step.proof()).isPresent())
                        .orElseThrow(() -> new IOException("cluster.conf has no such method any more")),
                (_, device) -> reasons.add(device.agent() + ": " + device.detail()), System.err);
        claim = FenceClaim.take(context.paths(), step.node());
        bystanders = others.stream().map(one -> FenceClaim.take(context.paths(), one)).toList();
    }

    FenceClaim claim() {
        return claim;
    }

    /** Returns why the method has failed, if it has. */
    Optional<String> run() throws InterruptedException {
        if (action.fence(context.paths(), List.of(Integer.parseInt(context.step().subject()) - 1), hits::add)
                != FenceAction.Result.SUCCESS) {
            return Optional.of(reasons.getLast());
        }
        return Optional.empty();
    }

    void reportTime() {
        hits.forEach(hit -> action.reportTime(context.paths(), hit, true));
    }

    @Override
    public void close() {
        try (claim) {
            bystanders.forEach(FenceClaim::close);
        }
    }
}

package org.quorate.dlm.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.api.dlm.DlmEvent;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockFlags;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.ValueBlock;
import org.quorate.dlm.LockModel;
import org.quorate.dlm.core.state.LockEffect;

/** Random operations on three nodes, with moving masters and new epochs, must end exactly as {@link LockModel} says. */
class ModelConformanceTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final List<LockFlag> FLAGS = List.of(LockFlag.NOQUEUE, LockFlag.VALBLK, LockFlag.VALBLK,
            LockFlag.VALBLK, LockFlag.QUECVT, LockFlag.IVVALBLK, LockFlag.CONVDEADLK, LockFlag.NODLCKWT,
            LockFlag.EXPEDITE, LockFlag.NOQUEUEBAST, LockFlag.HEADQUE, LockFlag.NOORDER, LockFlag.ALTPR,
            LockFlag.ALTCW, LockFlag.PERSISTENT, LockFlag.NODLCKBLK);

    private final ScriptedCluster cluster =
            new ScriptedCluster(ScriptedCluster.USUAL.scaledDown(2, Duration.ofSeconds(1)));
    private final LockModel model = new LockModel();

    @ParameterizedTest(name = "{0} locks")
    @ValueSource(ints = {1, 2, 3, 4, 6, 12})
    void answersAndNotifiesAsTheModelDoes(int locks) {
        var random = new Random(FIRST_SEED + locks);
        var notified = new TreeSet<Integer>();
        for (int step = 0; step < 5000; step++) {
            if (random.nextInt(50) == 0) {
                cluster.beginEpoch(true);
                cluster.deliver(Integer.MAX_VALUE);
            }
            operate(random.nextInt(locks), random, ValueBlock.of("step " + step));
            var results = cluster.replies(DlmReply.Completed.class);
            assertThat(results).as("step %d", step).containsExactlyInAnyOrderElementsOf(model.takeResults());
            results.stream().filter(done -> done.status().isSuccess()).forEach(done -> notified.remove(done.lock()));
            cluster.take(LockEffect.Tell.class).forEach(it -> notified.add(((DlmEvent.Blocking) it.event()).lock()));
            assertThat(IntStream.range(0, locks).filter(model::blocks).filter(lock -> !notified.contains(lock)))
                    .as("holders in the way that were not notified, step %d", step).isEmpty();
            cluster.take(LockEffect.class);
        }
    }

    private void operate(int lock, Random random, ValueBlock value) {
        int node = lock % 3 + 1;
        var held = LockMode.of(model.held(lock));
        var mode = LockMode.of(random.nextInt(6));
        var flags = LockFlags.of(FLAGS.stream().filter(_ -> random.nextInt(6) == 0).toArray(LockFlag[]::new));
        if (model.waits(lock)) {
            if (random.nextInt(3) == 0) {
                model.cancel(lock);
                cluster.tell(node, ScriptedCluster.unlock(lock, LockFlag.CANCEL));
            }
        } else if (held == LockMode.IV) {
            if (ArgumentRules.areSensible(mode, flags)) {
                model.ask(lock, mode.number(), flags, value);
                var resource = new LockResource(ScriptedCluster.SPACE, "r");
                cluster.ask(node, new DlmRequest.Lock(lock, resource, mode, flags, 0, value));
            }
        } else if (random.nextInt(4) == 0) {
            var kept = new LockFlags(flags.bits() & LockFlags.of(LockFlag.VALBLK, LockFlag.IVVALBLK).bits());
            model.unlock(lock, kept, value);
            cluster.ask(node, new DlmRequest.Unlock(lock, kept, value));
        } else if (ArgumentRules.areSensible(held, mode, flags.with(LockFlag.CONVERT))) {
            model.ask(lock, mode.number(), flags, value);
            cluster.ask(node, new DlmRequest.Convert(lock, mode, flags, 0, value));
        }
    }
}

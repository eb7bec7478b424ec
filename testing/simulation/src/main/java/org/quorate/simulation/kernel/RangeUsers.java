package org.quorate.simulation.kernel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.dlm.range.RangeRequest;

/** The programs on one mount. Each takes a POSIX lock, holds it for a while, and unlocks it or closes its file. */
final class RangeUsers {
    private static final int PROGRAMS = 2;
    private static final int BYTES = 4;
    private static final Duration SLOWEST = Duration.ofSeconds(4);

    private final KernelMount mount;
    private final RangeLedger ledger;
    /** The requests without an answer, oldest first. */
    private final List<RangeRequest> open = new ArrayList<>();
    /** The number of programs that have not ended. */
    private int running;
    private boolean ending;

    RangeUsers(KernelMount mount, RangeLedger ledger) {
        this.mount = mount;
        this.ledger = ledger;
    }

    void begin() {
        for (running = 0; running < PROGRAMS; running++) {
            lockLater(running + 1);
        }
    }

    /** Lets each program end when it has no lock, and says whether all have. */
    boolean end() {
        ending = true;
        return running == 0;
    }

    private void lockLater(long owner) {
        var chance = mount.kernel.chance();
        mount.kernel.after(chance.between(Duration.ZERO, SLOWEST), () -> {
            if (ending) {
                running--;
                return;
            }
            int start = chance.below(BYTES);
            ask(RangeRequest.lock(mount.id, 1, owner, (int) owner, start, chance.between(start, BYTES),
                    chance.permille(600), chance.permille(500)));
        });
    }

    private void ask(RangeRequest request) {
        if (request.wantsAnswer()) {
            open.add(request);
        }
        mount.kernel.ask(request);
    }

    /** As in the kernel, an answer that did not wait belongs to the oldest such request, whoever it was meant for. */
    void answered(RangeRequest answer) {
        var request = open.stream().filter(one -> one.waits() == answer.waits()
                && (!answer.waits() || one.owner() == answer.owner())).findFirst();
        if (!request.equals(Optional.of(answer.answered(0)))) {
            throw new AssertionError("an answer goes astray: " + answer + " on " + mount + " reaches " + request);
        }
        open.remove(request.get());
        if (answer.operation() == RangeRequest.LOCK && answer.result() == 0) {
            hold(request.get());
        } else {
            lockLater(answer.owner());
        }
    }

    private void hold(RangeRequest lock) {
        ledger.granted(mount, lock);
        var chance = mount.kernel.chance();
        mount.kernel.after(chance.between(Duration.ZERO, SLOWEST), () -> {
            ledger.released(mount, lock);
            if (chance.permille(500)) {
                ask(RangeRequest.unlock(mount.id, lock.inode(), lock.owner(), lock.pid(), lock.start(), lock.end()));
            } else {
                ask(RangeRequest.close(mount.id, lock.inode(), lock.owner(), lock.pid()));
                lockLater(lock.owner());
            }
        });
    }
}

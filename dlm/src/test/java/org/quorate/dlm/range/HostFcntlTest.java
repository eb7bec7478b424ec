package org.quorate.dlm.range;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.dlm.range.HostFile.Lock;
import org.quorate.dlm.range.ScriptedNodes.Answered;
import org.quorate.testing.Sample;

/** Six processes on three nodes make random requests in two files, and this machine's kernel gets the same ones. */
class HostFcntlTest {
    private static final int SEEDS = Integer.getInteger("quorate.seeds", 30);
    private static final int STEPS = 1000;
    private static final int PROCESSES = 6;
    private static final int FILES = 2;

    @TempDir
    private Path directory;
    /** One description for each process and file. */
    private final List<HostFile> descriptions = new ArrayList<>();
    /** The waiting request of each process that has one, by pid. */
    private final Map<Integer, RangeRequest> waiting = new TreeMap<>();
    private final Map<String, Integer> outcomes = new TreeMap<>();
    private ScriptedNodes nodes;

    @Test
    void everyResultIsThatOfLinux() throws IOException {
        for (int seed = 0; seed < Sample.of(SEEDS); seed++) {
            try {
                run(new Random(seed));
            } catch (AssertionError different) {
                throw new AssertionError("seed " + seed + ": " + different.getMessage(), different);
            } finally {
                descriptions.forEach(HostFile::close);
                descriptions.clear();
                waiting.clear();
            }
        }
        assertThat(outcomes).containsOnlyKeys("granted", "refused", "granted after a wait", "cancelled", "no conflict",
                "one conflict", "several conflicts");
    }

    private void run(Random random) throws IOException {
        nodes = new ScriptedNodes(RangeLocks.LIMIT, 1, 2, 3);
        for (int file = 0; file < FILES; file++) {
            var path = Files.createTempFile(directory, "locked", "");
            for (int pid = 0; pid < PROCESSES; pid++) {
                descriptions.add(new HostFile(path));
            }
        }
        int size = 8 << random.nextInt(6);
        for (int step = 0; step < STEPS; step++) {
            if (random.nextInt(50) == 0) {
                nodes.change(1, 2, 3);
            }
            int pid = random.nextInt(PROCESSES);
            if (!waiting.containsKey(pid)) {
                compare(request(random, pid, size));
            } else if (random.nextInt(4) == 0) {
                compare(RangeRequest.cancel(waiting.get(pid)));
            }
        }
    }

    /** Processes on different nodes have the same owner number, as they can in different kernels. */
    private static RangeRequest request(Random random, int pid, int size) {
        long file = random.nextInt(FILES);
        long owner = pid / 3;
        long start = random.nextInt(40) == 0 ? Long.MAX_VALUE - 20 : random.nextInt(size);
        long end = random.nextInt(25) == 0 ? Long.MAX_VALUE : start + random.nextInt(random.nextBoolean() ? 2 : 20);
        int kind = random.nextInt(100);
        if (kind < 50) {
            return RangeRequest.lock(1, file, owner, pid, start, end, random.nextInt(3) == 0, kind < 10);
        }
        if (kind < 75) {
            return RangeRequest.test(1, file, owner, pid, start, end, random.nextBoolean());
        }
        return kind < 98 ? RangeRequest.unlock(1, file, owner, pid, start, end)
                : RangeRequest.close(1, file, owner, pid);
    }

    private void compare(RangeRequest request) throws IOException {
        var answers = nodes.ask(nodeOf(request.pid()), request).stream().map(Answered::answer).toList();
        var direct = answers.stream().filter(answer -> !answer.waits()).toList();
        assertThat(direct).hasSize(request.wantsAnswer() && !request.waits() ? 1 : 0);
        switch (request.operation()) {
            case RangeRequest.LOCK -> locked(request, direct);
            case RangeRequest.TEST -> tested(request, direct.getFirst());
            case RangeRequest.UNLOCK -> unlocked(request, direct);
            default -> {
                assertThat(direct).containsExactly(request.answered(0));
                waiting.remove(request.pid());
                count("cancelled");
            }
        }
        for (var grant : answers.stream().filter(RangeRequest::waits).toList()) {
            assertThat(grant).isEqualTo(waiting.remove(grant.pid()).answered(hostOf(grant).lock(Lock.of(grant))));
            count(grant.pid() == request.pid() ? "granted" : "granted after a wait");
        }
        for (var waiter : waiting.values()) {
            assertThat(hostOf(waiter).conflictWith(Lock.of(waiter))).as("the reason why %s waits", waiter).isPresent();
        }
    }

    private void locked(RangeRequest request, List<RangeRequest> direct) {
        if (request.waits()) {
            waiting.put(request.pid(), request);
        } else {
            int expected = hostOf(request).lock(Lock.of(request));
            assertThat(direct).containsExactly(request.answered(expected));
            count(expected == 0 ? "granted" : "refused");
        }
    }

    private void unlocked(RangeRequest request, List<RangeRequest> direct) throws IOException {
        hostOf(request).unlock(Lock.of(request));
        direct.forEach(answer -> assertThat(answer).isEqualTo(request.answered(0)));
    }

    /** POSIX lets F_GETLK name any of several conflicts, so the answer must be one that Linux lists for that owner. */
    private void tested(RangeRequest request, RangeRequest answer) throws IOException {
        var expected = hostOf(request).conflictWith(Lock.of(request));
        if (expected.isEmpty()) {
            assertThat(answer).isEqualTo(request.answered(0));
            count("no conflict");
            return;
        }
        var conflicts = new ArrayList<RangeRequest>();
        for (int pid = 0; pid < PROCESSES; pid++) {
            for (var lock : pid == request.pid() ? List.<Lock>of() : hostOf(request.inode(), pid).locks()) {
                if (lock.conflictsWith(Lock.of(request))) {
                    conflicts.add(new RangeRequest(2, 0, RangeRequest.TEST, lock.exclusive(), false, 0, pid,
                            nodeOf(pid), 1, 1, request.inode(), lock.start(), lock.end(), request.owner()));
                }
            }
        }
        assertThat(conflicts).contains(answer).map(Lock::of).contains(expected.get());
        count(conflicts.size() == 1 ? "one conflict" : "several conflicts");
    }

    private void count(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }

    private HostFile hostOf(RangeRequest request) {
        return hostOf(request.inode(), request.pid());
    }

    private HostFile hostOf(long file, int pid) {
        return descriptions.get((int) file * PROCESSES + pid);
    }

    private static int nodeOf(int pid) {
        return 1 + pid % 3;
    }
}

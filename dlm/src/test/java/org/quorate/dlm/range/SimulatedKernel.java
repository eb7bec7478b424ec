package org.quorate.dlm.range;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The kernel of one mount with its processes, each with several threads. It matches answers as fs/dlm/plock.c does, and
 * keeps each process's locks byte by byte. Signals cause a cancel in a new kernel, and kill the process in Linux 6.1.
 */
final class SimulatedKernel {
    static final int FILES = 2;
    /** The last byte stands for the rest of the file. */
    static final int BYTES = 8;
    static final byte FREE = 0;
    static final byte SHARED = 1;
    static final byte EXCLUSIVE = 2;

    private static final int SPACE = 5;
    private static final int PROCESSES = 2;
    private static final int THREADS = 3;

    private final Random random;
    private final Consumer<RangeRequest> daemon;
    private final boolean cancels;
    private final Program[] programs = new Program[PROCESSES];
    /** The requests without an answer, the oldest first. */
    private final List<Call> calls = new ArrayList<>();
    /** The waiters of killed processes. The daemon may answer each once. */
    private final List<RangeRequest> abandoned = new ArrayList<>();
    private int nextPid;

    private static final class Program {
        private final int pid;
        private final byte[][] modes = new byte[FILES][BYTES];
        /** The closes of killed threads that the daemon has not read yet. */
        private final Deque<RangeRequest> unread = new ArrayDeque<>();
        private boolean killed;

        private Program(int pid) {
            this.pid = pid;
        }
    }

    private static final class Call {
        private final RangeRequest request;
        /** For a cancel, the waiter that it is meant for. */
        private Call target;
        private boolean interrupted;
        /** The closes of the file by the same process since this call began. */
        private int closes;

        private Call(RangeRequest request) {
            this.request = request;
        }
    }

    SimulatedKernel(Random random, Consumer<RangeRequest> daemon) {
        this.random = random;
        this.daemon = daemon;
        cancels = random.nextBoolean();
        Arrays.setAll(programs, _ -> new Program(nextPid++));
    }

    static void check(boolean condition, String otherwise, Object subject) {
        if (!condition) {
            throw new AssertionError(otherwise + ": " + subject);
        }
    }

    static IntStream bytesOf(RangeRequest request) {
        return IntStream.rangeClosed((int) request.start(), (int) Math.min(request.end(), BYTES - 1));
    }

    /** One process does one thing. */
    void step() {
        int owner = random.nextInt(PROCESSES);
        int kind = random.nextInt(100);
        if (programs[owner].killed) {
            die(owner);
        } else if (kind < 6) {
            signal(owner);
        } else if (callsOf(owner).size() < THREADS) {
            request(owner, kind);
        }
    }

    /** The modes in which the processes hold a byte. A killed process no longer uses its locks. */
    IntStream modes(int file, int place) {
        return Arrays.stream(programs).mapToInt(program -> program.killed ? FREE : program.modes[file][place]);
    }

    byte mode(RangeRequest request, int place) {
        return programs[(int) request.owner()].modes[(int) request.inode()][place];
    }

    List<RangeRequest> open() {
        return calls.stream().map(call -> call.request).toList();
    }

    /** Lets each killed process go one step further, and says whether there was one. */
    boolean finishKills() {
        var killed = IntStream.range(0, PROCESSES).filter(owner -> programs[owner].killed).toArray();
        Arrays.stream(killed).forEach(this::die);
        return killed.length > 0;
    }

    void closeAll() {
        IntStream.range(0, PROCESSES).forEach(this::closeFiles);
    }

    /** A test of one byte by an owner that holds nothing. */
    void probe(int file, int place, boolean exclusive) {
        send(new Call(RangeRequest.test(SPACE, file, -1, -1, place, place, exclusive)));
    }

    void written(RangeRequest answer) {
        var asked = answer.answered(0);
        var found = calls.stream().filter(call -> answer.waits() ? call.request.equals(asked) : !call.request.waits())
                .findFirst();
        if (found.isEmpty()) {
            check(abandoned.remove(asked), "an answer has no request", answer);
            return;
        }
        var call = found.get();
        var request = call.request;
        calls.remove(call);
        check(request.operation() == RangeRequest.TEST && answer.result() == 1
                ? answer.operation() == RangeRequest.TEST && answer.inode() == request.inode()
                        && answer.owner() == request.owner()
                : request.equals(asked), "an answer has reached another request", answer);
        if (answer.result() == -RangeRequest.EINTR) {
            check(programs[(int) request.owner()].killed || call.closes > 1, "a living waiter was dropped", answer);
        } else if (request.operation() == RangeRequest.CANCEL) {
            check(answer.result() == (calls.remove(call.target) ? 0 : -RangeRequest.ENOENT),
                    "the result of a cancel is wrong", answer);
        } else if (request.operation() == RangeRequest.LOCK && answer.result() == 0) {
            set(request, request.exclusive() ? EXCLUSIVE : SHARED);
        }
    }

    private void request(int owner, int kind) {
        int pid = programs[owner].pid;
        int file = random.nextInt(FILES);
        int start = random.nextInt(BYTES);
        int last = start + random.nextInt(4);
        long end = last >= BYTES - 1 ? Long.MAX_VALUE : last;
        if (kind < 55) {
            var lock = RangeRequest.lock(SPACE, file, owner, pid, start, end, random.nextBoolean(), kind < 25);
            // The kernel itself confuses equal waiters if one of them is being cancelled.
            if (calls.stream().noneMatch(call -> call.target != null && call.target.request.equals(lock))) {
                send(new Call(lock));
            }
        } else if (kind < 62) {
            send(new Call(RangeRequest.test(SPACE, file, owner, pid, start, end, random.nextBoolean())));
        } else if (kind < 92) {
            unlock(RangeRequest.unlock(SPACE, file, owner, pid, start, end));
        } else {
            unlock(RangeRequest.close(SPACE, file, owner, pid));
        }
    }

    /** The kernel unlocks first, and tells the daemon only if that has changed something. */
    private void unlock(RangeRequest request) {
        if (bytesOf(request).allMatch(place -> mode(request, place) == FREE)) {
            return;
        }
        set(request, FREE);
        if (request.wantsAnswer()) {
            send(new Call(request));
        } else {
            callsOf((int) request.owner()).stream().filter(call -> call.request.inode() == request.inode())
                    .forEach(call -> call.closes++);
            daemon.accept(request);
        }
    }

    private void signal(int owner) {
        if (!cancels) {
            programs[owner].killed = true;
            return;
        }
        callsOf(owner).stream().filter(call -> call.request.waits() && !call.interrupted).findFirst()
                .ifPresent(waiter -> {
                    waiter.interrupted = true;
                    var cancel = new Call(RangeRequest.cancel(waiter.request));
                    cancel.target = waiter;
                    send(cancel);
                });
    }

    /** Each waiting thread gives up and sends a close. The files are closed when the last thread has returned. */
    private void die(int owner) {
        var program = programs[owner];
        var waiter = callsOf(owner).stream().filter(call -> call.request.waits()).findFirst();
        if (waiter.isPresent()) {
            var request = waiter.get().request;
            calls.remove(waiter.get());
            abandoned.add(request);
            program.unread.add(RangeRequest.close(SPACE, request.inode(), owner, program.pid));
        } else if (!program.unread.isEmpty()) {
            daemon.accept(program.unread.removeFirst());
        } else if (callsOf(owner).isEmpty()) {
            closeFiles(owner);
            programs[owner] = new Program(nextPid++);
        }
    }

    private void closeFiles(int owner) {
        for (int file = 0; file < FILES; file++) {
            unlock(RangeRequest.close(SPACE, file, owner, programs[owner].pid));
        }
    }

    private void send(Call call) {
        calls.add(call);
        daemon.accept(call.request);
    }

    private void set(RangeRequest request, byte mode) {
        bytesOf(request).forEach(place -> programs[(int) request.owner()].modes[(int) request.inode()][place] = mode);
    }

    private List<Call> callsOf(int owner) {
        return calls.stream().filter(call -> call.request.owner() == owner).toList();
    }
}

package org.quorate.conga.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.conga.command.CommandFiles;
import org.quorate.conga.command.CommandOrder;
import org.quorate.conga.command.OwnPart;
import org.quorate.conga.config.SecretMask;
import org.quorate.conga.host.PackageSet;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Json;
import org.quorate.conga.security.FileTail;
import org.quorate.system.Boot;
import org.quorate.system.ChildProcess;
import org.quorate.system.Paths;
import org.quorate.system.ProcessOwner;
import org.quorate.time.Clock;
import org.slf4j.LoggerFactory;

/**
 * Runs operations as processes that outlive ricci. Each writes its output and exit status to files, where a restarted
 * ricci finds them. A task is never started twice, not even after a reboot.
 */
public final class Tasks {
    private static final int MOST_RUNNING = 16;
    private static final int KEPT = 100;
    private static final int SHOWN = 10;
    /** A page shows the result of a task, such as a stopped daemon, shortly before the task has ended. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    /** --foreground: at the limit, daemons and services that the command has started must not be signalled. */
    private static final String WRAPPER =
            "timeout --foreground -k 10 900 \"$@\"; echo $? > \"$0.new\" && mv \"$0.new\" \"$0\"";

    private final Paths paths;
    private final Path folder;
    private final Changes changes;
    private final boolean installs;
    /** The kept tasks by id, oldest first. */
    private final SequencedMap<String, Stored> tasks = new LinkedHashMap<>();
    /** The ids of the running tasks that this process started. */
    private final Set<String> children = ConcurrentHashMap.newKeySet();

    /** {@code boot} is the one in which a running task began. */
    private record Stored(Task task, long pid, String boot) {
        Stored(Task task) {
            this(task, 0, "");
        }
    }

    /** An order to run {@code quorate}, and the command line that carries it out. */
    private record Invocation(CommandOrder order, List<String> arguments) {}

    Tasks(Paths paths, Path folder, Changes changes, boolean installs) throws IOException {
        this.installs = installs;
        this.paths = paths;
        this.folder = folder;
        this.changes = changes;
        Json.loadAll(folder, Stored.class).stream().sorted(Comparator.comparingLong(one -> one.task().atMs()))
                .forEach(one -> tasks.put(one.task().id(), one));
    }

    /** The package sets that may be installed. */
    public List<String> packageSets() {
        return installs ? PackageSet.names() : List.of();
    }

    /** Starts a task, or returns the one with this id. It waits briefly for tasks that are in its way. */
    public Task start(Task.Order order) throws IOException, InterruptedException {
        return start(order, Optional.empty());
    }

    /** Starts a call of {@code quorate} as a task, or returns the task with its id. */
    public Task start(CommandOrder order) throws IOException, InterruptedException {
        return start(new Invocation(order, order.call().arguments("--json")));
    }

    /** Starts this node's part in a start or stop as a task, or returns the task with its id. */
    public Task start(OwnPart part) throws IOException, InterruptedException {
        return start(new Invocation(part.order(), part.arguments()));
    }

    private Task start(Invocation called) throws IOException, InterruptedException {
        var order = called.order();
        return start(new Task.Order(order.id(), Operation.of(order.call()), order.by()), Optional.of(called));
    }

    private Task start(Task.Order order, Optional<Invocation> called) throws IOException, InterruptedException {
        var end = Clock.MONOTONIC.now().plus(PATIENCE);
        for (long seen = changes.count(); mustWait(order) && Clock.MONOTONIC.now().isBefore(end);
                seen = changes.count()) {
            changes.await(seen, Duration.ofMillis(250));
        }
        return startNow(order, called);
    }

    private synchronized boolean mustWait(Task.Order order) throws IOException {
        return !tasks.containsKey(order.id()) && !obstacles(order.operation()).isEmpty();
    }

    private synchronized Task startNow(Task.Order order, Optional<Invocation> called) throws IOException {
        if (tasks.containsKey(order.id())) {
            return find(order.id());
        }
        if (order.operation().action().equals("install") && !installs) {
            throw ApiException.conflict("ricci installs no packages here; add -I to RICCI_OPTS and restart it");
        }
        var command = new ArrayList<>(List.of("sh", "-c", WRAPPER, file(order.id(), "exit").toString()));
        command.addAll(called.map(Invocation::arguments).orElseGet(() -> order.operation().command(paths)));
        makeRoom(order.operation());
        var task = new Task(order.id(), order.operation(), order.by(), System.currentTimeMillis(), "running", "",
                called.map(one -> one.order().call().command()).orElse(List.of()), "", List.of());
        store(new Stored(task, 0, Boot.ofUserSpace()));
        var files = filesOf(order.id());
        var builder = called.isPresent()
                ? files.process(paths, command, called.get().order().by(), called.get().order().input())
                : files.process(paths, command, order.by());
        var process = ChildProcess.start(builder).process();
        children.add(task.id());
        process.onExit().thenRun(() -> {
            children.remove(task.id());
            changes.signal();
        });
        store(new Stored(task, process.pid(), Boot.ofUserSpace()));
        changes.signal();
        return task;
    }

    /** The running operations that keep this one from starting. */
    private List<Operation> obstacles(Operation next) throws IOException {
        var running = all().stream().filter(Task::running).map(Task::operation).toList();
        return running.size() >= MOST_RUNNING ? running
                : running.stream().filter(one -> next.exclusive() && one.exclusive()).toList();
    }

    private void makeRoom(Operation next) throws IOException {
        var obstacles = obstacles(next).stream().map(Operation::action).distinct().toList();
        if (!obstacles.isEmpty()) {
            throw ApiException.conflict("this node is busy with " + String.join(", ", obstacles)
                    + "; try again afterwards");
        }
        for (var old : all().reversed().stream().filter(task -> !task.running()).skip(KEPT).toList()) {
            tasks.remove(old.id());
            filesOf(old.id()).delete();
            for (String suffix : List.of("exit", "json")) {
                Files.deleteIfExists(file(old.id(), suffix));
            }
        }
    }

    /** Returns a task when it ends, or after about a second. */
    public Task poll(String id) throws IOException, InterruptedException {
        long seen = changes.count();
        if (find(id).running()) {
            changes.await(seen, Duration.ofSeconds(1));
        }
        return find(id);
    }

    synchronized List<Task> recent() throws IOException {
        return all().reversed().stream().limit(SHOWN).toList();
    }

    private List<Task> all() throws IOException {
        var all = new ArrayList<Task>();
        for (String id : List.copyOf(tasks.keySet())) {
            all.add(find(id));
        }
        return all;
    }

    private synchronized Task find(String id) throws IOException {
        var stored = Optional.ofNullable(tasks.get(id)).orElseThrow(() -> ApiException.notFound("task " + id));
        var task = stored.task();
        if (!task.running() || children.contains(id) || survives(stored)) {
            return task;
        }
        var exit = FileTail.lines(file(id, "exit"), 16);
        if (task.operation().action().equals(AwaitedReboot.ACTION)) {
            var judged = AwaitedReboot.judge(task, exit, filesOf(id).output().strip(),
                    !stored.boot().equals(Boot.ofUserSpace()), System.currentTimeMillis());
            if (!judged.running()) {
                keepOnly(judged);
            }
            return judged;
        }
        String output = filesOf(id).output()
                + (exit.isEmpty() ? "\ninterrupted; check the state before you repeat it" : "");
        // Without the agents' metadata: the status must not wait for an agent, and fence_node has used it already.
        var scrubber = new SecretMask().scrubber(new NodeConfiguration(paths).storedText());
        boolean success = exit.equals(List.of("0"));
        if (task.command().isEmpty()) {
            tasks.put(id, new Stored(task.ended(success, scrubber.apply(output.strip()), "", List.of())));
        } else {
            var report = filesOf(id).report(output.strip()).filtered(scrubber);
            keepOnly(task.ended(success, report.message(), report.result(), report.undo()));
        }
        return tasks.get(id).task();
    }

    /** The files of a call may hold passwords, so they go once its result is stored. */
    private void keepOnly(Task ended) {
        try {
            store(new Stored(ended));
            filesOf(ended.id()).delete();
        } catch (IOException failed) {
            LoggerFactory.getLogger(Tasks.class).warn("cannot store task {}: {}", ended.id(), failed.getMessage());
        }
    }

    private CommandFiles filesOf(String id) {
        return new CommandFiles(folder.resolve(id));
    }

    /** Whether the process of an earlier ricci still runs. Its pid alone may belong to another one by now. */
    private boolean survives(Stored stored) {
        try {
            return ProcessOwner.isOurs(stored.pid()) && Files.readString(Path.of("/proc/" + stored.pid() + "/cmdline"))
                    .contains(file(stored.task().id(), "exit").toString());
        } catch (IOException gone) {
            return false;
        }
    }

    private void store(Stored stored) throws IOException {
        tasks.put(stored.task().id(), stored);
        Json.store(file(stored.task().id(), "json"), stored);
    }

    private Path file(String id, String suffix) {
        return folder.resolve(id + "." + suffix);
    }
}

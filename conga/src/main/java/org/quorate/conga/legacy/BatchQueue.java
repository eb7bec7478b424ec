package org.quorate.conga.legacy;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.quorate.conga.audit.AuditLog;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Json;
import org.quorate.conga.node.ManagedNode;
import org.quorate.conga.security.Clients;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs batches. An asynchronous one is a file until its final report is read, and continues after a restart. */
final class BatchQueue implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(BatchQueue.class);
    private static final int MOST = 32;
    /** As in RHEL 6. */
    private static final Duration STALE = Duration.ofMinutes(70);

    private final Path folder;
    private final ManagedNode node;
    private final Clients clients;
    private final AuditLog audit;
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();

    BatchQueue(Path folder, ManagedNode node, Clients clients, AuditLog audit) {
        this.folder = folder;
        this.node = node;
        this.clients = clients;
        this.audit = audit;
    }

    /** Continues the batches of an earlier ricci. */
    synchronized void resume() throws IOException {
        keep(_ -> true).forEach(batch -> workers.execute(() -> runStored(batch)));
    }

    /** Returns false if the queue is full. */
    synchronized boolean submit(Batch batch) throws IOException {
        if (keep(_ -> true).size() >= MOST && keep(one -> !one.finished()).size() >= MOST) {
            return false;
        }
        Json.store(file(batch.id()), batch);
        workers.execute(() -> runStored(batch));
        return true;
    }

    synchronized Optional<String> report(String id) throws IOException {
        var batch = id.matches("\\d{1,10}") ? Json.load(file(id), Batch.class) : Optional.<Batch>empty();
        if (batch.filter(Batch::finished).isPresent()) {
            Files.delete(file(id));
        }
        return batch.map(Batch::report);
    }

    /** Runs a batch to its end or to a reboot. The calls after a reboot are left for the next start of ricci. */
    Batch run(Batch first, boolean stored) throws IOException, InterruptedException {
        var batch = first;
        boolean reboots = false;
        while (!batch.finished() && !reboots) {
            reboots = batch.next().function().equals("reboot_now");
            batch = batch.with(step(batch));
            if (stored || reboots) {
                Json.store(file(batch.id()), batch);
            }
        }
        return batch;
    }

    private void runStored(Batch batch) {
        try {
            run(batch, true);
        } catch (IOException | InterruptedException stopped) {
            LOG.warn("batch {} continues at the next start: {}", batch.id(), stopped.toString());
        }
    }

    private Batch.Result step(Batch batch) throws InterruptedException {
        var call = batch.next();
        if (call.function().isEmpty()) {
            return new Batch.Result(Batch.Status.MODULE_FAILED, "");
        }
        try {
            if (!batch.caller().trustedBy(clients)) {
                return Batch.Result.failure("the client is no longer trusted");
            }
            batch.caller().record(audit, call.module() + " " + call.function(), call.arguments());
            String step = batch.id() + "-" + batch.results().size();
            return new Batch.Result(Batch.Status.DONE, new Functions(node, call, batch.caller().name(), step).run());
        } catch (ApiException | IOException failed) {
            return Batch.Result.failure(failed.getMessage());
        }
    }

    /** Deletes the stale and the unwanted batches, and returns the others. */
    private List<Batch> keep(Predicate<Batch> wanted) throws IOException {
        var kept = new ArrayList<Batch>();
        for (var batch : Json.loadAll(folder, Batch.class)) {
            if (wanted.test(batch) && System.currentTimeMillis() - batch.atMs() < STALE.toMillis()) {
                kept.add(batch);
            } else {
                Files.delete(file(batch.id()));
            }
        }
        return kept;
    }

    private Path file(String id) {
        return folder.resolve(id + ".json");
    }

    @Override
    public void close() {
        workers.shutdownNow();
        workers.close();
    }
}

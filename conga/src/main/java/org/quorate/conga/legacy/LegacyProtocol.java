package org.quorate.conga.legacy;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.quorate.conga.audit.AuditLog;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Quota;
import org.quorate.conga.http.RawConnection;
import org.quorate.conga.node.ManagedNode;
import org.quorate.conga.security.Clients;
import org.quorate.conga.security.Identity;

/** The dialogue of ricci 1.0: a greeting, then one response for each request. */
public final class LegacyProtocol implements RawConnection.Dialogue, Closeable {
    private static final int OK = 0;
    private static final int MISSING_VERSION = 1;
    private static final int UNSUPPORTED_VERSION = 2;
    private static final int MISSING_FUNCTION = 3;
    private static final int UNKNOWN_FUNCTION = 4;
    private static final int AUTHENTICATION_NEEDED = 5;
    private static final int INTERNAL_ERROR = 6;
    private static final int AUTHENTICATION_FAILED = 10;
    private static final int MISSING_BATCH = 11;
    private static final int NO_SUCH_BATCH = 12;

    private static final int MOST_UNTRUSTED_REQUESTS = 4;
    /** The old luci derives the generation of cluster.conf from the release number and its code name. */
    private static final String RELEASE = "Compatible with release 6.10 (Santiago): Quorate ";
    private static final int MOST_CALLS = 100;
    private static final Duration MESSAGE_LIMIT = Duration.ofSeconds(30);

    private final ManagedNode node;
    private final Clients clients;
    private final AuditLog audit;
    private final Quota connections = new Quota(24);
    private final BatchQueue batches;

    private record Answer(int code, String content) {
        Answer(int code) {
            this(code, "");
        }
    }

    public LegacyProtocol(Path queue, ManagedNode node, Clients clients, AuditLog audit) {
        this.node = node;
        this.clients = clients;
        this.audit = audit;
        batches = new BatchQueue(queue, node, clients, audit);
    }

    /** Continues the batches that an earlier ricci left. */
    public void resume() throws IOException {
        batches.resume();
    }

    @Override
    public void serve(RawConnection connection) throws IOException, InterruptedException {
        String address = connection.address();
        if (connections.tryAcquire(address)) {
            try {
                converse(connection, new Caller(Identity.fingerprint(connection.certificate()), address));
            } finally {
                connections.release(address);
            }
        }
    }

    private void converse(RawConnection connection, Caller caller) throws IOException, InterruptedException {
        connection.write(envelope(caller, ""));
        for (int untrusted = 0; untrusted < MOST_UNTRUSTED_REQUESTS; untrusted += trusted(caller) ? 0 : 1) {
            var message = read(connection, trusted(caller));
            if (message.isEmpty() || !message.get().isRicci()) {
                connection.write(message.isEmpty() ? "<Timeout_reached_without_valid_XML_request/>"
                        : "<not_ricci_message/>");
                return;
            }
            var answer = answer(caller, message.get());
            connection.write(envelope(caller, answer.content(), "success", answer.code()));
        }
        connection.write("<bye/>");
    }

    private static Optional<Message> read(RawConnection connection, boolean trusted) throws IOException {
        long deadline = System.nanoTime() + MESSAGE_LIMIT.toNanos();
        var bytes = new ByteArrayOutputStream();
        var end = new MessageEnd();
        for (int left = trusted ? 2 << 20 : 64 << 10; left > 0 && System.nanoTime() - deadline < 0; left--) {
            char next = (char) connection.read();
            if (bytes.size() > 0 || next > ' ') {
                bytes.write(next);
            }
            if (end.accept(next)) {
                return Message.read(bytes.toByteArray());
            }
        }
        return Optional.empty();
    }

    private boolean trusted(Caller caller) throws IOException {
        return caller.trustedBy(clients);
    }

    private String envelope(Caller caller, String content, Object... more) throws IOException {
        var attributes = new ArrayList<Object>(List.of("version", "1.0", "authenticated", trusted(caller)));
        if (trusted(caller)) {
            var greeting = node.greeting();
            attributes.addAll(List.of("hostname", greeting.host(), "clustername", greeting.cluster(), "clusteralias",
                    node.configuration().root().flatMap(root -> root.attribute("alias")).orElse(greeting.cluster()),
                    "os", RELEASE + greeting.version(), "xen_host", false));
        }
        attributes.addAll(List.of(more));
        return "<?xml version=\"1.0\"?>\n" + Xml.element("ricci", content, attributes.toArray()) + "\n";
    }

    private Answer answer(Caller caller, Message message) throws IOException, InterruptedException {
        String function = message.function;
        if (!message.version.equals("1.0")) {
            return new Answer(message.version.isEmpty() ? MISSING_VERSION : UNSUPPORTED_VERSION);
        }
        if (!List.of("", "authenticate").contains(function) && !trusted(caller)) {
            caller.recordRefusal(audit, function, "not-enrolled");
            return new Answer(AUTHENTICATION_NEEDED);
        }
        return switch (function) {
            case "" -> new Answer(MISSING_FUNCTION);
            case "authenticate" -> authenticate(caller, message.password);
            case "unauthenticate" -> {
                clients.revoke(caller.fingerprint());
                caller.record(audit, function, caller.fingerprint());
                yield new Answer(OK);
            }
            case "list_modules" -> new Answer(OK, Functions.MODULES.stream()
                    .map(name -> Xml.element("module", "", "name", name)).collect(Collectors.joining()));
            case "process_batch" -> process(caller, message.calls(), message.async.equals("true"));
            case "batch_report" ->
                batches.report(message.batchId).map(text -> new Answer(OK, text)).orElse(new Answer(NO_SUCH_BATCH));
            case "force_reboot", "self_fence" -> {
                var done = batches.run(newBatch(caller, List.of(new Call("reboot", "", function, Map.of()))), false);
                yield new Answer(done.results().getFirst().status() == Batch.Status.DONE ? OK : INTERNAL_ERROR);
            }
            default -> new Answer(UNKNOWN_FUNCTION);
        };
    }

    private Answer authenticate(Caller caller, String password) throws IOException, InterruptedException {
        boolean accepted;
        try {
            // ccs authenticates before every request, and a code works only once.
            accepted = trusted(caller)
                    || clients.enrol(caller.fingerprint(), caller.name(), caller.address(), password);
        } catch (ApiException throttled) {
            accepted = false;
        }
        if (accepted) {
            caller.record(audit, "authenticate", caller.fingerprint());
        } else {
            caller.recordRefusal(audit, "authenticate", "wrong-code");
        }
        return new Answer(accepted ? OK : AUTHENTICATION_FAILED);
    }

    private Answer process(Caller caller, Optional<List<Call>> calls, boolean async)
            throws IOException, InterruptedException {
        if (calls.isEmpty()) {
            return new Answer(MISSING_BATCH);
        }
        var batch = newBatch(caller, calls.get());
        if (batch.calls().size() > MOST_CALLS || async && !batches.submit(batch)) {
            return new Answer(INTERNAL_ERROR);
        }
        return new Answer(OK, (async ? batch : batches.run(batch, false)).report());
    }

    private static Batch newBatch(Caller caller, List<Call> calls) {
        return new Batch(String.valueOf(ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE)), caller,
                System.currentTimeMillis(), calls, List.of());
    }

    @Override
    public void close() {
        batches.close();
    }
}

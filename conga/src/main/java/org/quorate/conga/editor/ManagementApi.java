package org.quorate.conga.editor;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.conga.command.AwaitedCalls;
import org.quorate.conga.command.CommandOrder;
import org.quorate.conga.command.QuorateCall;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.node.ManagedNode;
import org.quorate.conga.node.Operation;
import org.quorate.conga.node.Predictions;
import org.quorate.conga.node.Task;
import org.quorate.conga.security.Permission;
import org.quorate.conga.security.Tokens;
import org.quorate.system.Paths;

/** The routes of the editor's page Management. They reach the daemons of this machine with the user's own rights. */
final class ManagementApi implements Closeable {
    private static final String ONLY_SERVICES = "the editor only operates services; use luci for nodes";

    private final Path tasks = Files.createTempDirectory("system-config-cluster");
    private final ManagedNode node;

    ManagementApi(Router<Permission> router, Paths paths) throws IOException {
        node = ManagedNode.open(paths, tasks, false);
        router.add("GET", "/api/v1/status", Permission.VIEW, call -> node.status().poll(call.parameter("tag"), false));
        router.add("GET", DraftApi.CLUSTER + "/places", Permission.VIEW,
                _ -> new Predictions(paths).places(node.agents()));
        router.add("POST", DraftApi.CLUSTER + "/service-actions", Permission.SERVICE, call -> {
            var operation = call.body(Operation.class);
            if (!Operation.SERVICE_ACTIONS.containsKey(operation.action())) {
                throw ApiException.invalid(ONLY_SERVICES);
            }
            return node.tasks().start(new Task.Order(Tokens.random(16), operation, call.user()));
        });
        var awaited = new AwaitedCalls(paths);
        router.add("POST", DraftApi.CLUSTER + "/service-commands", Permission.SERVICE,
                call -> node.tasks().start(order(call)));
        router.add("POST", DraftApi.CLUSTER + "/service-commands/preview", Permission.SERVICE,
                call -> awaited.predict(order(call)).filtered(node.agents().scrubber()));
        router.add("POST", DraftApi.CLUSTER + "/fence-actions", Permission.FENCE, call -> {
            var operation = call.body(Operation.class);
            ApiException.require(operation.action(), Operation.CONFIRM_STOPPED, ONLY_SERVICES);
            operation.requireFailedOnTarget(node.status().read());
            return node.tasks().start(new Task.Order(Tokens.random(16), operation, call.user()));
        });
    }

    private static CommandOrder order(Exchange call) throws IOException {
        return new CommandOrder(call.body(QuorateCall.class).within(Permission.SERVICE), call.user());
    }

    @Override
    public synchronized void close() throws IOException {
        node.status().close();
        if (Files.exists(tasks)) {
            try (var files = Files.walk(tasks)) {
                for (var file : files.toList().reversed()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}

package org.quorate.conga.ricci;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.quorate.conga.audit.AuditLog;
import org.quorate.conga.command.AwaitedCalls;
import org.quorate.conga.command.CommandOrder;
import org.quorate.conga.command.OwnPart;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.SecretMask;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.node.Inventory;
import org.quorate.conga.node.ManagedNode;
import org.quorate.conga.node.NameQuery;
import org.quorate.conga.node.NodeAgents;
import org.quorate.conga.node.NodeConfiguration;
import org.quorate.conga.node.Predictions;
import org.quorate.conga.node.QuorumOverride;
import org.quorate.conga.node.Task;
import org.quorate.conga.security.Clients;
import org.quorate.conga.security.Identity;
import org.quorate.health.read.MarginsReader;
import org.quorate.margin.Margins;
import org.quorate.prediction.Question;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.rgmanager.ResourceFact;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.wire.RefusedException;

/** ricci's JSON routes, and the check of the caller's certificate before each. */
final class AgentApi implements Router.Endpoint {
    private static final String V1 = "/agent/v1/";

    private final Router<Access> router = new Router<>();
    private final ManagedNode node;
    private final Clients clients;
    private final AuditLog audit;
    private final SecretMask mask = new SecretMask();

    enum Access { ANY_CERTIFICATE, READ, FULL }

    private record Enrolment(String name, String secret) {}

    AgentApi(ManagedNode node, Clients clients, AuditLog audit) {
        this.node = node;
        this.clients = clients;
        this.audit = audit;
        router.action("POST", V1 + "enrolment", Access.ANY_CERTIFICATE, this::enrol);
        router.action("DELETE", V1 + "enrolment", Access.READ, call -> clients.revoke(fingerprint(call)));
        router.add("GET", V1 + "hello", Access.READ, _ -> node.greeting());
        router.add("GET", V1 + "status", Access.READ,
                call -> node.status().poll(call.parameter("tag"), call.parameter("patch").equals("true")));
        router.add("GET", V1 + "explain", Access.READ, call -> node.status().explain(call.parameter("service")));
        router.action("GET", "/metrics", Access.READ, call -> call.send(200, PrometheusTextFormatWriter.CONTENT_TYPE,
                Metrics.text(Metrics.of(node.status().readPredicted(), node.status().links(), margins(),
                        resources()))));
        router.add("GET", V1 + "inventory", Access.READ, _ -> Inventory.of(node.paths(), node.tasks().packageSets()));
        router.add("POST", V1 + "names", Access.FULL, call -> call.body(NameQuery.class).answer());
        router.add("GET", V1 + "log", Access.FULL, _ -> node.log());
        router.add("POST", V1 + "tasks", Access.FULL, this::startTask);
        router.add("GET", V1 + "tasks/{id}", Access.READ, call -> node.tasks().poll(call.parameter("id")));
        router.action("POST", V1 + "confirm-off", Access.FULL, call -> {
            var confirmation = call.body(ManagedNode.Confirmation.class);
            call.describe(confirmation.node() + " for " + confirmation.by());
            node.confirmOff(confirmation);
        });
        router.add("GET", V1 + "quorum-override", Access.FULL, _ -> QuorumOverride.preview(node.paths()));
        router.action("POST", V1 + "quorum-override", Access.FULL, call -> {
            var order = call.body(QuorumOverride.Order.class);
            call.describe("epoch " + order.epoch() + " for " + order.by());
            QuorumOverride.run(node.paths(), order);
        });
        configurationRoutes(node.configuration());
        agentRoutes(node.agents());
        new ActivityRoutes(node).addTo(router, V1);
        var awaited = new AwaitedCalls(node.paths());
        commandRoutes(awaited);
        new WalkRoutes(node, awaited).addTo(router, V1);
        var predictions = new Predictions(node.paths());
        router.add("GET", V1 + "places", Access.READ, _ -> predictions.places(node.agents()));
        router.add("POST", V1 + "effect", Access.READ, call -> node.configuration()
                .describe(predictions.preview(call.body(Predictions.Steps.class))).filtered(node.agents().scrubber()));
        // FULL, because a draft is compared with the stored secrets.
        router.add("POST", V1 + "what-if", Access.FULL, call -> predictions.ask(call.document(Question.class)));
    }

    /** A silent ccsd is a problem of its own, and must not cost the other metrics. */
    private Margins margins() {
        try {
            return new MarginsReader(node.paths(), "ricci").readBrief(Metrics.MARGINS_OF_KIND);
        } catch (IOException silent) {
            return Margins.NONE;
        }
    }

    /** So is a silent rgmanager. */
    private List<ResourceFact> resources() {
        try {
            return new LocalDaemon<>(node.paths().socket("rgmanager"), RgProtocol.LOCAL, "ricci")
                    .ask(new RgRequest.ResourcesQuery(), Duration.ofSeconds(1)).map(RgReply.Resources::all)
                    .orElse(List.of());
        } catch (IOException | RefusedException silent) {
            return List.of();
        }
    }

    private void commandRoutes(AwaitedCalls awaited) {
        router.add("POST", V1 + "commands", Access.FULL, call -> {
            var order = call.document(CommandOrder.class);
            call.describe(order.call().line() + " for " + order.by() + ", task " + order.id());
            return node.tasks().start(order);
        });
        router.add("POST", V1 + "commands/own-part", Access.FULL, call -> {
            var part = call.document(OwnPart.class);
            call.describe(String.join(" ", part.arguments()) + " for " + part.order().by() + ", task "
                    + part.order().id());
            return node.tasks().start(part);
        });
        // FULL, because a prediction runs agents, and those of a draft can be any program.
        router.add("POST", V1 + "commands/preview", Access.FULL, call -> {
            var order = call.document(CommandOrder.class);
            call.describe(order.call().line() + " for " + order.by());
            return awaited.predict(order).filtered(node.agents().scrubber());
        });
    }

    private void configurationRoutes(NodeConfiguration config) {
        router.add("GET", V1 + "config/{which}", Access.READ, this::readConfig);
        router.add("GET", V1 + "history", Access.READ, _ -> config.history());
        router.action("PUT", V1 + "config/disk", Access.FULL, call -> config.write(call.document(ConfigText.class)));
        router.action("DELETE", V1 + "config/disk", Access.FULL, _ -> config.purge());
        router.action("POST", V1 + "backups", Access.FULL, call -> config.backUp(call.document(ConfigText.class)));
        router.add("PUT", V1 + "config/active", Access.FULL, call -> {
            var update = call.document(NodeConfiguration.Update.class);
            call.describe("version " + new ConfigText(update.text()).version() + " for " + update.by());
            return config.activate(update);
        });
        router.add("POST", V1 + "preview", Access.FULL, call -> config.preview(call.document(ConfigText.class)));
        // POST, so that it is audited.
        router.add("POST", V1 + "key/export", Access.FULL, _ -> config.key());
        router.action("PUT", V1 + "key", Access.FULL, call -> config.install(call.body(NodeConfiguration.Key.class)));
    }

    private void agentRoutes(NodeAgents agents) {
        router.add("GET", V1 + "forms", Access.READ, _ -> agents.catalogue());
        router.add("GET", V1 + "forms/{agent}", Access.READ, call -> agents.fenceForm(call.parameter("agent")));
        router.add("POST", V1 + "validate", Access.READ, call -> agents.validate(call.document(ConfigText.class)));
        router.add("POST", V1 + "secret-parameters", Access.READ,
                call -> agents.secretParameters(call.document(ConfigText.class)));
        router.add("POST", V1 + "fence-test", Access.FULL,
                call -> agents.test(call.document(NodeAgents.FenceTest.class)));
    }

    List<Router.Route<Access>> routes() {
        return router.routes();
    }

    @Override
    public Object handle(Exchange exchange) throws IOException, InterruptedException {
        var route = router.match(exchange);
        Router.Endpoint guarded = call -> {
            if (route.access() != Access.ANY_CERTIFICATE) {
                var client = client(call);
                call.authenticatedAs(client.name() + " " + client.fingerprint().substring(0, 12), "certificate");
                if (client.readOnly() && route.access() == Access.FULL) {
                    throw new ApiException(403, "read-only", "this client is enrolled read-only; enrol it again");
                }
            }
            return route.endpoint().handle(call);
        };
        // These change nothing, and follow every edit of a draft.
        return route.path().matches(V1 + "(validate|secret-parameters|what-if|effect)") ? guarded.handle(exchange)
                : audit.around(exchange, guarded);
    }

    private Clients.Client client(Exchange call) throws IOException {
        return clients.find(fingerprint(call)).orElseThrow(() ->
                new ApiException(401, "not-enrolled", "this client is not enrolled; run 'ricci_admin enrol' there"));
    }

    private static String fingerprint(Exchange call) {
        return Identity.fingerprint(call.certificate().orElseThrow());
    }

    private void enrol(Exchange call) throws IOException, InterruptedException {
        var request = call.body(Enrolment.class);
        ApiException.require(request.name(), ".{1,100}", "a client's name has 1 to 100 characters");
        call.describe(fingerprint(call));
        if (!clients.enrol(fingerprint(call), request.name(), call.address(), request.secret())) {
            throw new ApiException(401, "wrong-code", "wrong code or password; 'ricci_admin enrol' prints a new code");
        }
        call.authenticatedAs(request.name(), "code or password");
    }

    private ConfigText readConfig(Exchange call) throws IOException {
        var config = node.configuration().read(call.parameter("which"));
        return client(call).readOnly() ? mask.with(node.agents().secretParameters(config)).hide(config.wellFormed())
                : config;
    }

    private Task startTask(Exchange call) throws IOException, InterruptedException {
        var order = call.body(Task.Order.class);
        call.describe(order.operation().line() + " for " + order.by() + ", task " + order.id());
        return node.tasks().start(order);
    }
}

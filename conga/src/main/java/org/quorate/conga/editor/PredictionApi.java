package org.quorate.conga.editor;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.node.Predictions;
import org.quorate.conga.security.Permission;
import org.quorate.prediction.Forecast;
import org.quorate.prediction.Question;
import org.quorate.prediction.Scenario;
import org.quorate.system.Paths;

/** The route that predicts failures, for the active configuration or the caller's draft. */
public final class PredictionApi {
    private final Function<Exchange, ConfigTarget> targets;

    /** The machine that predicts. It decides whether the question is offline. */
    @FunctionalInterface
    public interface Source {
        Forecast ask(Exchange call, Question question) throws IOException, InterruptedException;
    }

    public PredictionApi(Router<Permission> router, Function<Exchange, ConfigTarget> targets, Source source) {
        this.targets = targets;
        router.add("GET", DraftApi.CLUSTER + "/what-if", Permission.VIEW, call -> source.ask(call, question(call)))
                .summary("Predict the failure of nodes").query("down", "each", "disk", "clean", "draft", "votesOnly")
                .returns(Forecast.class);
    }

    /** The route for a file, of which nothing runs. */
    static void forFile(Router<Permission> router, ConfigTarget file, Paths paths) {
        var predictions = new Predictions(paths);
        new PredictionApi(router, _ -> file, (_, asked) -> predictions.ask(new Question(asked.scenarios(),
                asked.draft().length > 0 ? asked.draft() : file.current().bytes(), true, asked.votesOnly())));
    }

    private Question question(Exchange call) throws IOException {
        boolean votesOnly = flag(call, "votesOnly");
        boolean disk = flag(call, "disk");
        boolean clean = flag(call, "clean");
        var target = targets.apply(call);
        var draft = flag(call, "draft") ? draft(target, call.user(), votesOnly) : Optional.<ConfigText>empty();
        var known = (draft.isPresent() ? draft.get() : target.current()).nodeNames();
        var nodes = Stream.of(call.parameter("down").split(",")).filter(name -> !name.isEmpty()).distinct().toList();
        for (String node : nodes) {
            if (!known.contains(node)) {
                throw ApiException.notFound("node " + node);
            }
        }
        var groups = flag(call, "each") ? nodes.stream().map(List::of) : Stream.of(nodes);
        return new Question(groups.map(group -> new Scenario(group, disk, clean)).toList(),
                draft.map(ConfigText::bytes).orElse(new byte[0]), false, votesOnly);
    }

    /** A text with secrets goes on only once it is valid, so that no error can quote one. */
    private static Optional<ConfigText> draft(ConfigTarget target, String user, boolean votesOnly) throws IOException {
        var draft = target.draft(user);
        synchronized (draft) {
            if (!draft.changed()) {
                return Optional.empty();
            }
            return Optional.of(votesOnly ? draft.maskedText()
                    : draft.comparableText().withVersion(DraftApi.next(target, draft).version()));
        }
    }

    private static boolean flag(Exchange call, String name) {
        return ApiException.require(call.parameter(name), "|true|false", name + " must be true or false")
                .equals("true");
    }
}

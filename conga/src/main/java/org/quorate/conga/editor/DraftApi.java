package org.quorate.conga.editor;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.quorate.config.xml.Element;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.Edit;
import org.quorate.conga.config.Finding;
import org.quorate.conga.config.Form;
import org.quorate.conga.config.Merge;
import org.quorate.conga.config.ObjectChange;
import org.quorate.conga.config.SecretMask;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.node.Impact;
import org.quorate.conga.node.NodeAgents;
import org.quorate.conga.node.NodeConfiguration;
import org.quorate.conga.security.Permission;

/** The routes from a draft to its application. Only masked text is edited, validated or sent to a browser. */
public final class DraftApi {
    /** The path below which a cluster's routes are. */
    public static final String CLUSTER = "/api/v1/clusters/{cluster}";

    private static final int MOST_EDITS = 500;
    private static final int LONGEST_TEXT = 1 << 20;
    private static final int MOST_LINES = 20_000;

    private final Function<Exchange, ConfigTarget> targets;

    /** The roots are absent where the text is malformed; {@code base} also if nothing is changed. */
    public record View(String revision, String text, List<Tree> root, List<Tree> base, List<Finding> findings,
            List<String> difference, boolean outdated, boolean canUndo, List<Tree> active) {}

    /** An element and its children. */
    public record Tree(String name, int line, Map<String, String> attributes, List<Tree> children) {
        static Tree of(Element element) {
            var attributes = new LinkedHashMap<String, String>();
            element.attributes().forEach(one -> attributes.put(one.name(), one.value()));
            return new Tree(element.name(), element.at().line(), attributes,
                    element.children().stream().map(Tree::of).toList());
        }
    }

    /**
     * A valid draft with all its secrets, and the active configuration that it was made from.
     *
     * @param filter removes the secrets from messages about the change
     */
    public record Reviewed(ConfigText base, ConfigText next, UnaryOperator<String> filter) {}

    private record Text(String revision, String text) {}

    private record Edits(String revision, List<Edit> edits) {}

    private record Apply(String revision, String comment, boolean force) {}

    private record Applied(int version, List<String> warnings) {}

    private record Changes(List<ObjectChange> objects, int activeVersion, List<Merge.Conflict> conflicts) {}

    private record Revert(String revision, String path) {}

    private record Choices(String revision, int activeVersion, Map<String, String> choices) {}

    private record Device(String device) {}

    /** The active configuration, and the parameters that its agents describe as secret. */
    private record Active(ConfigText config, List<String> described) {
        static Active of(ConfigTarget target) throws IOException {
            var config = target.current();
            return new Active(config, target.secretParameters(config));
        }
    }

    @FunctionalInterface
    private interface Step {
        void take(Draft draft, Active active) throws IOException;
    }

    public DraftApi(Router<Permission> router, Function<Exchange, ConfigTarget> targets) {
        this.targets = targets;
        router.add("GET", CLUSTER + "/forms", Permission.VIEW, call -> targets.apply(call).catalogue())
                .summary("The elements and attributes of cluster.conf").returns(NodeAgents.Catalogue.class);
        router.add("GET", CLUSTER + "/forms/{agent}", Permission.VIEW,
                call -> targets.apply(call).fenceForm(call.parameter("agent")))
                .summary("The parameters of a fence agent").returns(Form.class);
        router.add("POST", CLUSTER + "/fence-test", Permission.FENCE, this::testActive)
                .summary("Query a fence device").takes(Device.class).returns(NodeAgents.Power[].class);
        String path = CLUSTER + "/draft";
        router.add("GET", path, Permission.VIEW, call -> view(call, (_, _) -> { }))
                .summary("Your draft, or else the active configuration").returns(View.class);
        router.add("PUT", path, Permission.EDIT, this::replace)
                .summary("Replace the draft's text").takes(Text.class).returns(View.class);
        router.add("PATCH", path, Permission.EDIT, this::edit)
                .summary("Change elements of the draft").takes(Edits.class).returns(View.class);
        // A user who has lost the right to edit must still get rid of a draft.
        router.add("DELETE", path, Permission.VIEW,
                call -> view(call, (draft, active) -> draft.reset(active.config(), active.described())))
                .summary("Discard the draft").returns(View.class);
        router.add("POST", path + "/undo", Permission.EDIT, call -> view(call, (draft, _) -> draft.undo()))
                .summary("Undo the last change").returns(View.class);
        router.add("POST", path + "/rebase", Permission.EDIT,
                call -> view(call, (draft, active) -> draft.rebase(active.config(), active.described(), Map.of())))
                .summary("Merge the draft with a newer configuration").returns(View.class);
        reviewRoutes(router, path);
    }

    private void reviewRoutes(Router<Permission> router, String path) {
        router.add("GET", path + "/changes", Permission.VIEW, this::changes)
                .summary("The changed objects, and the conflicts with the active version").returns(Changes.class);
        router.add("POST", path + "/revert", Permission.EDIT, this::revert)
                .summary("Take back the change of one object").takes(Revert.class).returns(View.class);
        router.add("POST", path + "/merge", Permission.EDIT, this::merge)
                .summary("Rebase, with mine or theirs for each conflict").takes(Choices.class).returns(View.class);
        router.add("POST", path + "/preview", Permission.EDIT, this::preview)
                .summary("Predict the draft's effect").returns(Impact.class);
        router.add("POST", path + "/apply", Permission.APPLY, this::apply)
                .summary("Activate the draft").takes(Apply.class).returns(Applied.class);
        // A draft can name any program as an agent, so testing it is as powerful as applying it.
        router.add("POST", path + "/fence-test", Permission.APPLY, this::testDraft)
                .summary("Query a fence device of the draft").takes(Device.class).returns(NodeAgents.Power[].class);
    }

    /** Replaces the caller's draft with an earlier configuration. */
    public View restore(Exchange call, ConfigText earlier) throws IOException {
        return view(call, (draft, active) -> {
            if (draft.changed()) {
                throw ApiException.conflict("you have a draft; apply or discard it first");
            }
            draft.load(earlier.withVersion(active.config().version()), targets.apply(call).secretParameters(earlier));
        });
    }

    /** The text that the caller's forms show, with the passwords that it has not changed. */
    public ConfigText shown(Exchange call) throws IOException {
        var target = targets.apply(call);
        var draft = target.draft(call.user());
        synchronized (draft) {
            if (!draft.changed()) {
                return target.current();
            }
            return draft.maskedText().parse().root().isPresent() ? draft.comparableText() : draft.maskedText();
        }
    }

    /** The draft of a caller who may apply it. With {@code submits}, it ends once it is the active configuration. */
    public Reviewed reviewed(Exchange call, String revision, boolean submits) throws IOException {
        var target = targets.apply(call);
        var draft = target.draft(call.user());
        synchronized (draft) {
            draft.requireRevision(revision);
            var next = next(target, draft);
            if (submits) {
                draft.submit();
            }
            return new Reviewed(draft.base(), next, draft.mask().truncator(List.of(draft.base(), next)));
        }
    }

    private Changes changes(Exchange call) throws IOException {
        var target = targets.apply(call);
        var draft = target.draft(call.user());
        synchronized (draft) {
            var active = Active.of(target);
            var objects = ObjectChange.between(draft.maskedBase(), draft.maskedText());
            return new Changes(objects, active.config().version(),
                    objects.isEmpty() || draft.base().equals(active.config()) ? List.of()
                            : draft.mergeWith(active.config(), active.described()).conflicts());
        }
    }

    private View revert(Exchange call) throws IOException {
        var body = call.body(Revert.class);
        return view(call, (draft, _) -> change(call, draft, body.revision(),
                ObjectChange.revert(body.path(), draft.maskedBase(), draft.maskedText())));
    }

    private View merge(Exchange call) throws IOException {
        var body = call.document(Choices.class);
        return view(call, (draft, active) -> {
            draft.requireRevision(body.revision());
            if (body.activeVersion() != active.config().version()) {
                throw new ApiException(409, "outdated", "the configuration has changed again; check your choices");
            }
            draft.rebase(active.config(), active.described(), body.choices());
        });
    }

    private View replace(Exchange call) throws IOException {
        var body = call.document(Text.class);
        return view(call, (draft, _) -> change(call, draft, body.revision(), new ConfigText(body.text())));
    }

    private View edit(Exchange call) throws IOException {
        var body = call.document(Edits.class);
        if (body.edits().size() > MOST_EDITS) {
            throw ApiException.invalid("send at most " + MOST_EDITS + " edits at once");
        }
        return view(call, (draft, _) -> {
            draft.requireRevision(body.revision());
            var text = draft.maskedText();
            for (var edit : body.edits()) {
                text = edit.applyTo(text);
            }
            change(call, draft, body.revision(), text);
        });
    }

    private void change(Exchange call, Draft draft, String revision, ConfigText masked) throws IOException {
        draft.requireRevision(revision);
        if (masked.bytes().length > LONGEST_TEXT || masked.text().lines().count() > MOST_LINES) {
            throw new ApiException(413, "too-large", "the console edits at most 1 MiB and 20000 lines; use ccs_tool");
        }
        draft.change(masked, targets.apply(call).secretParameters(masked));
    }

    private View view(Exchange call, Step step) throws IOException {
        var target = targets.apply(call);
        var draft = target.draft(call.user());
        synchronized (draft) {
            var active = Active.of(target);
            draft.follow(active.config(), active.described());
            step.take(draft, active);
            var text = draft.maskedText();
            var base = draft.maskedBase();
            boolean outdated = !draft.base().equals(active.config());
            return new View(draft.revision(), text.text(), tree(text), draft.changed() ? tree(base) : List.of(),
                    target.validate(text), text.differenceFrom(base), outdated, draft.canUndo(),
                    outdated ? tree(draft.mask().with(active.described()).hide(active.config())) : List.of());
        }
    }

    private static List<Tree> tree(ConfigText text) {
        return text.parse().root().map(Tree::of).stream().toList();
    }

    /** The draft as it would be applied. */
    static ConfigText next(ConfigTarget target, Draft draft) throws IOException {
        if (!draft.base().equals(target.current())) {
            throw new ApiException(409, "outdated", "the configuration has changed; update the draft first");
        }
        Finding.requireNoError(target.validate(draft.maskedText()));
        var text = draft.completeText();
        SecretMask.requireRestored(text);
        return text.withVersion(Math.max(draft.base().version() + 1, text.version()));
    }

    private Impact preview(Exchange call) throws IOException {
        var target = targets.apply(call);
        var draft = target.draft(call.user());
        ConfigText comparable;
        UnaryOperator<String> filter;
        synchronized (draft) {
            int version = next(target, draft).version();
            comparable = draft.comparableText().withVersion(version);
            filter = draft.mask().truncator(List.of(draft.base()));
        }
        return target.preview(comparable).filtered(filter);
    }

    private Object apply(Exchange call) throws IOException {
        var body = call.body(Apply.class);
        var target = targets.apply(call);
        var draft = target.draft(call.user());
        synchronized (draft) {
            draft.requireRevision(body.revision());
            var next = next(target, draft);
            call.describe("version " + draft.base().version() + " to " + next.version()
                    + (body.force() ? ", forced: " : ": ") + body.comment());
            var warnings = target.apply(
                    new NodeConfiguration.Update(next.text(), call.user(), body.comment(), body.force()));
            draft.applied(next);
            return new Applied(next.version(), warnings);
        }
    }

    private Object testActive(Exchange call) throws IOException, InterruptedException {
        var current = targets.apply(call).current();
        return test(call, current, current);
    }

    private Object testDraft(Exchange call) throws IOException, InterruptedException {
        var target = targets.apply(call);
        var draft = target.draft(call.user());
        ConfigText next;
        ConfigText shown;
        synchronized (draft) {
            next = next(target, draft);
            shown = draft.comparableText();
        }
        return test(call, next, shown);
    }

    private Object test(Exchange call, ConfigText config, ConfigText shown) throws IOException, InterruptedException {
        String device = call.body(Device.class).device();
        call.describe(device);
        return targets.apply(call).test(new NodeAgents.FenceTest(config.text(), device), shown);
    }
}

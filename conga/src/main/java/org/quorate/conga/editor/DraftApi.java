package org.quorate.conga.editor;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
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
    private final SecretMask mask;

    /** The roots are absent where the text is malformed; {@code base} also if nothing is changed. */
    public record View(String revision, String text, List<Tree> root, List<Tree> base, List<Finding> findings,
            List<String> difference, boolean outdated, boolean canUndo) {}

    /** An element and its children. */
    public record Tree(String name, int line, Map<String, String> attributes, List<Tree> children) {
        static Tree of(Element element) {
            var attributes = new LinkedHashMap<String, String>();
            element.attributes().forEach(one -> attributes.put(one.name(), one.value()));
            return new Tree(element.name(), element.at().line(), attributes,
                    element.children().stream().map(Tree::of).toList());
        }
    }

    private record Text(String revision, String text) {}

    private record Edits(String revision, List<Edit> edits) {}

    private record Apply(String revision, String comment, boolean force) {}

    private record Applied(int version, List<String> warnings) {}

    private record Changes(List<ObjectChange> objects, int activeVersion, List<Merge.Conflict> conflicts) {}

    private record Revert(String revision, String path) {}

    private record Choices(String revision, int activeVersion, Map<String, String> choices) {}

    private record Device(String device) {}

    @FunctionalInterface
    private interface Step {
        void take(Draft draft, ConfigText current) throws IOException;
    }

    public DraftApi(Router<Permission> router, SecretMask mask, Function<Exchange, ConfigTarget> targets) {
        this.targets = targets;
        this.mask = mask;
        router.add("GET", CLUSTER + "/forms", Permission.VIEW, call -> targets.apply(call).catalogue())
                .summary("The elements and attributes of cluster.conf").returns(NodeAgents.Catalogue.class);
        router.add("GET", CLUSTER + "/forms/{agent}", Permission.VIEW,
                call -> targets.apply(call).fenceForm(call.parameter("agent")))
                .summary("The parameters of a fence agent").returns(Form.class);
        router.add("POST", CLUSTER + "/fence-test", Permission.FENCE,
                call -> test(call, targets.apply(call).current()))
                .summary("Query a fence device").takes(Device.class).returns(NodeAgents.Power[].class);
        String path = CLUSTER + "/draft";
        router.add("GET", path, Permission.VIEW, call -> view(call, (_, _) -> { }))
                .summary("Your draft, or else the active configuration").returns(View.class);
        router.add("PUT", path, Permission.EDIT, this::replace)
                .summary("Replace the draft's text").takes(Text.class).returns(View.class);
        router.add("PATCH", path, Permission.EDIT, this::edit)
                .summary("Change elements of the draft").takes(Edits.class).returns(View.class);
        router.add("DELETE", path, Permission.EDIT, call -> view(call, Draft::reset))
                .summary("Discard the draft").returns(View.class);
        router.add("POST", path + "/undo", Permission.EDIT, call -> view(call, (draft, _) -> draft.undo()))
                .summary("Undo the last change").returns(View.class);
        router.add("POST", path + "/rebase", Permission.EDIT,
                call -> view(call, (draft, current) -> draft.rebase(current, Map.of())))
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
        router.add("POST", path + "/fence-test", Permission.APPLY, call -> test(call, next(call)))
                .summary("Query a fence device of the draft").takes(Device.class).returns(NodeAgents.Power[].class);
    }

    /** Replaces the caller's draft with an earlier configuration. */
    public View restore(Exchange call, ConfigText earlier) throws IOException {
        return view(call, (draft, current) -> {
            if (draft.changed()) {
                throw ApiException.conflict("you have a draft; apply or discard it first");
            }
            draft.change(earlier.withVersion(current.version()));
        });
    }

    /** The text that the caller's forms show, with its passwords. */
    public ConfigText shown(Exchange call) throws IOException {
        var target = targets.apply(call);
        var draft = target.draft(call.user());
        synchronized (draft) {
            return draft.changed() ? draft.text() : target.current();
        }
    }

    private Changes changes(Exchange call) throws IOException {
        var target = targets.apply(call);
        var draft = target.draft(call.user());
        synchronized (draft) {
            var current = mask.hide(target.current());
            var base = mask.hide(draft.base());
            var text = mask.hide(draft.text());
            var objects = ObjectChange.between(base, text);
            return new Changes(objects, current.version(),
                    objects.isEmpty() || base.equals(current) ? List.of() : new Merge(base, text, current).conflicts());
        }
    }

    private View revert(Exchange call) throws IOException {
        var body = call.body(Revert.class);
        return view(call, (draft, _) -> change(draft, body.revision(),
                ObjectChange.revert(body.path(), mask.hide(draft.base()), mask.hide(draft.text()))));
    }

    private View merge(Exchange call) throws IOException {
        var body = call.document(Choices.class);
        return view(call, (draft, current) -> {
            draft.requireRevision(body.revision());
            if (body.activeVersion() != current.version()) {
                throw new ApiException(409, "outdated", "the configuration has changed again; check your choices");
            }
            draft.rebase(current, body.choices());
        });
    }

    private View replace(Exchange call) throws IOException {
        var body = call.document(Text.class);
        return view(call, (draft, _) -> change(draft, body.revision(), new ConfigText(body.text())));
    }

    private View edit(Exchange call) throws IOException {
        var body = call.document(Edits.class);
        if (body.edits().size() > MOST_EDITS) {
            throw ApiException.invalid("send at most " + MOST_EDITS + " edits at once");
        }
        return view(call, (draft, _) -> {
            draft.requireRevision(body.revision());
            var text = mask.hide(draft.text());
            for (var edit : body.edits()) {
                text = edit.applyTo(text);
            }
            change(draft, body.revision(), text);
        });
    }

    private void change(Draft draft, String revision, ConfigText masked) throws IOException {
        draft.requireRevision(revision);
        if (masked.bytes().length > LONGEST_TEXT || masked.text().lines().count() > MOST_LINES) {
            throw new ApiException(413, "too-large", "the console edits at most 1 MiB and 20000 lines; use ccs_tool");
        }
        draft.change(mask.restore(masked, draft.sources()));
    }

    private View view(Exchange call, Step step) throws IOException {
        var target = targets.apply(call);
        var draft = target.draft(call.user());
        synchronized (draft) {
            var current = target.current();
            if (!draft.changed() && !draft.base().equals(current)) {
                draft.reset(current);
            }
            step.take(draft, current);
            var text = mask.hide(draft.text());
            var base = mask.hide(draft.base());
            return new View(draft.revision(), text.text(), tree(text), draft.changed() ? tree(base) : List.of(),
                    target.validate(text), text.differenceFrom(base), !draft.base().equals(current), draft.canUndo());
        }
    }

    private static List<Tree> tree(ConfigText text) {
        return text.parse().root().map(Tree::of).stream().toList();
    }

    /** The caller's draft as it would be applied. */
    private ConfigText next(Exchange call) throws IOException {
        var target = targets.apply(call);
        var draft = target.draft(call.user());
        synchronized (draft) {
            if (!draft.base().equals(target.current())) {
                throw new ApiException(409, "outdated", "the configuration has changed; update the draft first");
            }
            Finding.requireNoError(target.validate(mask.hide(draft.text())));
            SecretMask.requireRestored(draft.text());
            return draft.text().withVersion(Math.max(draft.base().version() + 1, draft.text().version()));
        }
    }

    private Impact preview(Exchange call) throws IOException {
        var target = targets.apply(call);
        var next = next(call);
        return target.preview(next).filtered(SecretMask.scrubber(List.of(target.current(), next)));
    }

    private Object apply(Exchange call) throws IOException {
        var body = call.body(Apply.class);
        var target = targets.apply(call);
        var draft = target.draft(call.user());
        synchronized (draft) {
            draft.requireRevision(body.revision());
            var next = next(call);
            call.describe("version " + draft.base().version() + " to " + next.version()
                    + (body.force() ? ", forced: " : ": ") + body.comment());
            var warnings = target.apply(
                    new NodeConfiguration.Update(next.text(), call.user(), body.comment(), body.force()));
            draft.reset(next);
            return new Applied(next.version(), warnings);
        }
    }

    private Object test(Exchange call, ConfigText config) throws IOException, InterruptedException {
        String device = call.body(Device.class).device();
        call.describe(device);
        return targets.apply(call).test(new NodeAgents.FenceTest(config.text(), device));
    }
}

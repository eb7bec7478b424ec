package org.quorate.conga.luci;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.conga.config.Blame;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.ObjectChange;
import org.quorate.conga.editor.DraftApi;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.security.Permission;
import org.quorate.protocol.ccs.Change;

/** The routes to the versions of cluster.conf that ccsd keeps. */
final class HistoryApi {

    private static final String CLUSTER = DraftApi.CLUSTER;

    private final Clusters clusters;

    private record Version(int version, long atMs, String by, String how) {}

    private record Difference(List<String> difference) {}

    private record VersionChanges(int version, List<ObjectChange> objects) {}

    HistoryApi(Router<Permission> router, Clusters clusters, DraftApi drafts) {
        this.clusters = clusters;
        router.add("GET", CLUSTER + "/versions", Permission.VIEW, this::versions)
                .summary("The history of cluster.conf").returns(Version[].class);
        router.add("GET", CLUSTER + "/versions/{version}", Permission.VIEW, call -> new Difference(
                masked(call, "version").differenceFrom(
                        call.parameter("from").isEmpty() ? new ConfigText("") : masked(call, "from"))))
                .summary("A version as a unified diff").query("from").returns(Difference.class);
        router.add("POST", CLUSTER + "/versions/{version}/rollback", Permission.APPLY,
                call -> drafts.restore(call, version(call, "version")))
                .summary("Make a draft of an earlier version").returns(DraftApi.View.class);
        router.add("GET", CLUSTER + "/versions/{version}/text", Permission.VIEW,
                call -> masked(call, "version"))
                .summary("A version, with placeholders for its passwords").returns(ConfigText.class);
        router.add("GET", CLUSTER + "/versions/{version}/blame", Permission.VIEW, this::blame)
                .summary("The lines of a version, each with the version that changed it").returns(Blame.Line[].class);
        router.add("GET", CLUSTER + "/changes", Permission.VIEW, this::changes)
                .summary("The objects that each version changed").returns(VersionChanges[].class);
    }

    /** Without the digests, against which a viewer could try passwords. */
    private List<Version> versions(Exchange call) throws IOException {
        return Stream.of(clusters.of(call).any().get("history", Change[].class)).map(one ->
                new Version(one.version(), one.atMillis(), one.by(), one.how())).toList().reversed();
    }

    private ConfigText version(Exchange call, String parameter) throws IOException {
        return clusters.of(call).any()
                .config(ApiException.require(call.parameter(parameter), "\\d{1,10}", "a version is a number"));
    }

    private List<Blame.Line> blame(Exchange call) throws IOException {
        int wanted = version(call, "version").version();
        var blame = new Blame();
        for (var one : versions(call).reversed()) {
            if (one.version() <= wanted) {
                blame.add(one.version(), masked(call, one));
            }
        }
        return blame.lines();
    }

    private List<VersionChanges> changes(Exchange call) throws IOException {
        var changes = new ArrayList<VersionChanges>();
        var before = new ConfigText("");
        for (var one : versions(call).reversed()) {
            var text = masked(call, one);
            changes.add(new VersionChanges(one.version(), ObjectChange.between(before, text)));
            before = text;
        }
        return changes;
    }

    private ConfigText masked(Exchange call, Version version) throws IOException {
        return clusters.of(call).target().hide(clusters.of(call).any().config(String.valueOf(version.version())));
    }

    private ConfigText masked(Exchange call, String parameter) throws IOException {
        return clusters.of(call).target().hide(version(call, parameter));
    }
}

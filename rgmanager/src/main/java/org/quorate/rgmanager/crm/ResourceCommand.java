package org.quorate.rgmanager.crm;

import java.util.List;

/** {@code crm_resource}: where a resource runs, whether it gets notifications, and banning an instance. */
final class ResourceCommand {
    private ResourceCommand() {}

    static Answer crmResource(Call call, ClusterAccess cluster) throws Refusal {
        var line = call.options("r:N:H:g:mBWQV", "resource=r: node=N: host-uname=N: get-parameter=g: meta=m ban=B "
                + "locate=W quiet=Q verbose=V");
        String resource = call.resourceOr(line.value('r'));
        if (line.has('B')) {
            String node = line.value('N').or(() -> line.value('H'))
                    .orElseThrow(() -> Refusal.usage("--ban needs --node"));
            cluster.ban(resource, cluster.snapshot().node(node).name());
            return Answer.DONE;
        }
        if (line.has('W')) {
            return locate(resource, line.has('Q'), cluster.snapshot());
        }
        if (line.has('g') && line.has('m')) {
            return line.value('g').orElseThrow().equals("notify") ? Answer.printing("true") : Answer.ABSENT;
        }
        throw Refusal.usage("one of --ban, --locate and --meta --get-parameter is needed");
    }

    /** drbd looks for the old word "Master". */
    private static Answer locate(String resource, boolean quiet, Snapshot now) {
        var lines = now.instances().stream().filter(one -> one.resource().equals(resource))
                .map(one -> quiet ? one.node()
                        : "resource " + resource + " is running on: " + one.node() + (one.promoted() ? " Master" : ""))
                .toList();
        return new Answer(0, lines, lines.isEmpty() ? List.of("resource " + resource + " is NOT running") : List.of());
    }
}

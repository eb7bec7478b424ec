package org.quorate.tools.admin.status;

import java.util.LinkedHashMap;
import java.util.Optional;
import org.quorate.health.FrozenFiles;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.tools.admin.check.FailureText;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.tools.cli.JsonText;

/** The document that {@code quorate status --json} prints. It only ever gains fields. */
record StatusJson(HealthReport report, Optional<LatestFault> fault, Optional<ResourceRows> resources) {
    String text() {
        var status = report.status();
        var quorum = status.quorum();
        var index = ProblemIndex.of(report.health());
        var document = new LinkedHashMap<>(JsonText.object("name", status.cluster(), "node", status.node(),
                "verdict", report.health().verdict(), "configVersion", status.configVersion(),
                "quorum", JsonText.object("quorate", quorum.quorate(), "votes", quorum.votes(),
                        "needed", quorum.needed(), "expected", quorum.expected()),
                "problems", report.health().problems().stream().map(one -> JsonText.object("kind", one.kind(),
                        "severity", one.severity(), "subject", one.subject(), "title", one.title(),
                        "cause", one.cause(), "remedy", one.remedy(), "command", one.command(),
                        "failures", FailureText.json(one))).toList(),
                "nodes", status.nodes().stream().map(one -> JsonText.object("name", one.name(), "state", one.state(),
                        "rgmanager", one.rgmanager(), "drained", one.maintenance(),
                        "paused", status.isHandsOff(one.name()))).toList(),
                "servicesKnown", status.servicesKnown(), "startsLocked", status.locked(),
                "accepted", status.evidence().accepted().stream().map(one -> JsonText.object("kind", one.kind(),
                        "names", one.names(), "untilMs", one.untilMs(), "reason", one.reason())).toList(),
                "services", status.services().stream().map(one -> JsonText.object("name", one.name(),
                        "state", status.stateOf(one), "node", one.owner(), "paused", one.frozen(),
                        "partial", one.partial(), "restarts", one.restarts(), "sinceMs", one.sinceMs(),
                        "pausedResources",
                        index.of(one, ProblemKind.RESOURCE_PAUSED).map(HealthProblem::resource).toList(),
                        "updatePending", index.of(one, ProblemKind.UPDATE_PENDING).findAny().isPresent(),
                        "bans", index.of(one, ProblemKind.SERVICE_BANNED)
                                .map(ban -> JsonText.object("node", ban.node(), "until", ProblemIndex.endOf(ban)))
                                .toList())).toList(),
                "instances", status.instances().stream().map(one -> JsonText.object("service", one.service(),
                        "node", one.node(), "state", one.state(), "role", one.role(),
                        "canTakeOver", one.canTakeOver(), "lagBytes", one.lagBytes(), "note", one.note())).toList()));
        var frozen = FrozenFiles.of(report.health());
        if (!frozen.isEmpty()) {
            document.put("frozenFiles", frozen.stream().map(one -> JsonText.object("name", one.name(),
                    "nodes", one.nodes(), "sinceMs", one.sinceMs(), "waitsFor", one.waitsFor(),
                    "awaited", one.awaited())).toList());
        }
        fault.ifPresent(latest -> document.put("latestIncident", latest.json()));
        resources.ifPresent(known -> document.put("resources", known.json(status)));
        return JsonText.of(document);
    }
}

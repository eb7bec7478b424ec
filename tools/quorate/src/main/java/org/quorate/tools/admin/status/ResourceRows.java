package org.quorate.tools.admin.status;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.health.ClusterStatus;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.MemberReply;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.protocol.rgmanager.ResourceFact;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.cli.JsonText;
import org.quorate.tools.cli.Table;
import org.quorate.wire.RefusedException;
import org.quorate.wire.server.StatusSocket;
import org.quorate.wording.Wording;

/** The resources that {@code quorate status --full} lists. */
record ResourceRows(List<ResourceFact> all) {
    static final List<String> HEAD = List.of("Resource", "State", "Service", "Node", "Notes");
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** There are none if the daemons do not tell; the verdict says why. */
    static ResourceRows read(Paths paths) {
        try {
            return new ResourceRows(new LocalDaemon<>(StatusSocket.of(paths, "ccsd"), CcsProtocol.LOCAL,
                    Wording.QUORATE.program())
                    .ask(new MemberRequest.ResourcesQuery(), LIMIT)
                    .map(MemberReply.Resources::all).orElse(List.of()));
        } catch (IOException | RefusedException silent) {
            return new ResourceRows(List.of());
        }
    }

    List<List<String>> rows(ClusterStatus status) {
        var paused = paused(status);
        return all.stream().map(one -> List.of("  ".repeat(one.depth()) + one.name(), one.state().text(),
                Names.shortName(one.service().text()), one.node(), paused.test(one) ? "paused" : health(one))).toList();
    }

    private static String health(ResourceFact resource) {
        return resource.health() == ResourceFact.Health.NONE ? "" : "health check " + resource.health().text()
                + (resource.answer().isEmpty() ? "" : ": " + Table.printable(resource.answer()));
    }

    List<Map<String, Object>> json(ClusterStatus status) {
        var paused = paused(status);
        return all.stream().map(one -> JsonText.object("service", one.service().text(), "name", one.name(),
                "path", one.path(), "node", one.node(), "state", one.state().text(), "paused", paused.test(one),
                "health", one.health().text(), "answer", one.answer())).toList();
    }

    /** Any pause ends the checks, so the state may be out of date. */
    private static Predicate<ResourceFact> paused(ClusterStatus status) {
        var services = status.services().stream().filter(ClusterStatus.Service::frozen)
                .map(ClusterStatus.Service::name).collect(Collectors.toSet());
        return one -> one.paused() || services.contains(one.service().text()) || status.isHandsOff(one.node());
    }
}

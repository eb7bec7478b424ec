package org.quorate.tools.admin.status;

import java.util.List;
import java.util.Optional;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Severity;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.admin.check.HealthReport;

/** Narrows a snapshot to what concerns one service, for {@code quorate status SERVICE}. */
record OneService(Snapshot whole) {
    /** The whole snapshot if the services are not known, since it says why. */
    Snapshot of(String typed) throws WrongInput {
        var status = whole.report().status();
        if (!status.servicesKnown()) {
            return whole;
        }
        var service = Names.meanings(typed)
                .flatMap(full -> status.services().stream().filter(one -> one.name().equals(full))).findFirst()
                .orElseThrow(() -> WrongInput.unknown("service", typed,
                        status.services().stream().map(one -> Names.shortName(one.name())).toList(), Names.LISTED));
        String name = service.name();
        var narrow = new ClusterStatus(status.cluster(), status.node(), status.configVersion(), status.quorum(),
                status.nodes(), true, status.locked(), List.of(service),
                status.instances().stream().filter(one -> one.service().equals(name)).toList(), status.evidence());
        var health = new Health(whole.report().health().problems().stream().filter(one -> concerns(one, service))
                .toList());
        return new Snapshot(new HealthReport(narrow, health, whole.report().nowMs()), faultOf(name), whole.all(),
                whole.resources().map(rows -> new ResourceRows(
                        rows.all().stream().filter(one -> one.service().text().equals(name)).toList())), true);
    }

    /** Its own problems, those of its node, and those that hold up every service. */
    private static boolean concerns(HealthProblem problem, ClusterStatus.Service service) {
        return problem.subject().equals(service.name())
                || !service.owner().isEmpty() && problem.subject().equals(service.owner())
                || problem.is(ProblemKind.LOCKED, ProblemKind.NODE_LOST)
                || problem.subject().isEmpty() && problem.weight() == Severity.CRITICAL;
    }

    private Optional<LatestFault> faultOf(String service) {
        return whole.fault().flatMap(fault -> fault.of(service));
    }
}

package org.quorate.health;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.InstanceState;
import org.quorate.protocol.rgmanager.ServiceState;

/** The problems that the states of services and instances show, in a partition with quorum. */
record ServiceProblems(Survey survey) {
    Stream<HealthProblem> all() {
        var view = survey.best();
        if (!view.servicesKnown()) {
            return Stream.of(ProblemKind.SERVICES_UNKNOWN.ofCluster().seenBy(view.node()));
        }
        var locked = Stream.of(ProblemKind.LOCKED.ofCluster()).filter(_ -> view.locked());
        var instances = view.instances().stream().filter(one -> one.is(InstanceState.FAILED))
                .map(one -> ProblemKind.INSTANCE_FAILED.ofService(one.service(), one.node()).because(one.note()));
        var reserved = view.evidence().findings().stream().filter(Remedy::isOfReserved).map(HealthProblem::subject)
                .collect(Collectors.toSet());
        return Stream.concat(Stream.concat(locked, instances).map(problem -> problem.seenBy(view.node())),
                view.services().stream().filter(service -> !reserved.contains(service.name()))
                        .flatMap(service -> of(service).stream()).map(survey::explained));
    }

    private Optional<HealthProblem> of(ClusterStatus.Service service) {
        String name = service.name();
        if (!survey.best().knows(service)) {
            return Optional.of(ProblemKind.SERVICE_UNKNOWN.ofService(name, service.owner()));
        }
        HealthProblem problem;
        if (service.isRecordedAs(ServiceState.FAILED)) {
            problem = ProblemKind.SERVICE_FAILED.ofService(name, service.lastOwner());
        } else if (service.isRecordedAs(ServiceState.STOPPED) && !isMoving(name) && !isAdded(name)) {
            var kind = hasReplica(name) ? ProblemKind.NO_PRIMARY : ProblemKind.SERVICE_DOWN;
            problem = Remedy.forStopped(kind.ofService(name), service, survey.best());
        } else if (service.frozen()) {
            // The time of its state is not that of the pause.
            return Optional.of(ProblemKind.SERVICE_FROZEN.ofService(name));
        } else if (service.partial()) {
            problem = ProblemKind.SERVICE_PARTIAL.ofService(name);
        } else if (service.isRecordedAs(ServiceState.STARTED) || service.isRecordedAs(ServiceState.DISABLED)) {
            return Optional.empty();
        } else {
            problem = survey.best().evidence().troubles().stream().filter(one -> one.service().equals(name))
                    .flatMap(one -> one.awaitedCheck().stream()).findFirst()
                    .orElseGet(() -> ProblemKind.SERVICE_BUSY.ofService(name, service.state()));
        }
        return Optional.of(problem.since(service.sinceMs()));
    }

    /** A planned move passes through "stopped", which is no alarm. */
    private boolean isMoving(String service) {
        return survey.moving().stream().anyMatch(one -> service.equals(one) || service.equals("service:" + one));
    }

    static HealthProblem aboutToStart(String service) {
        return ProblemKind.SERVICE_BUSY.ofService(service, ServiceState.STOPPED.text());
    }

    private boolean isAdded(String service) {
        return survey.best().evidence().findings().contains(aboutToStart(service).seenBy(survey.best().node()));
    }

    private boolean hasReplica(String service) {
        return survey.best().instances().stream()
                .anyMatch(one -> one.service().equals(service) && one.is(InstanceState.REPLICA));
    }
}

package org.quorate.agents;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.validation.ResourceNaming;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.essential.Essential;
import org.quorate.essential.Essentials;
import org.quorate.essential.EssentialsLookup;
import org.quorate.essential.SystemNames;
import org.quorate.protocol.ccs.NodeReadiness.Finding;

/** The resources of a cluster.conf that name what a node lives on, as one machine sees it. */
public final class EssentialFindings {
    private final Element cluster;
    private final Essentials essentials;
    private final RmIndex index;

    private EssentialFindings(Element cluster, EssentialsLookup survey) {
        this.cluster = cluster;
        essentials = survey.of(cluster);
        index = new RmIndex(cluster.child("rm").orElse(cluster));
    }

    /**
     * The findings of the validator. A mistake that the active file has too is only a warning. Otherwise it would block
     * every update, including a drain and the removal of one of two such resources.
     *
     * @param active the cluster.conf that this one is to replace, if any; it is read only after a mistake was found
     */
    public static List<Problem> problems(Element cluster, Supplier<Optional<Element>> active, EssentialsLookup survey) {
        var problems = new EssentialFindings(cluster, survey).problems();
        if (problems.stream().noneMatch(Problem::isError)) {
            return problems;
        }
        var added = Problem.added(active.get().map(old -> new EssentialFindings(old, survey).problems())
                .orElse(List.of()), problems);
        return problems.stream().map(one -> added.contains(one) ? one
                : new Problem(one.at(), Problem.Severity.WARNING, one.what(), one.remedy(), one.code())).toList();
    }

    /** The same mistakes by service, for a node's report. */
    public static List<Finding> byService(Element cluster, EssentialsLookup survey) {
        var findings = new EssentialFindings(cluster, survey);
        return ServiceSettings.allOf(cluster).values().stream().flatMap(findings::of).toList();
    }

    private Stream<Finding> of(ServiceSettings service) {
        return index.parts(service.use()).stream().flatMap(part -> essentials.among(EssentialsLookup.claims(part))
                .filter(essential -> !essential.claim().isOfDisk() || mayRunHere(service))
                .map(essential -> new Finding(service.name(), sentence(part, essential))).stream());
    }

    private List<Problem> problems() {
        var problems = new ArrayList<Problem>();
        var elsewhere = onlyElsewhere();
        EssentialsLookup.definitions(cluster).forEach(resource -> {
            var claims = EssentialsLookup.claims(resource);
            essentials.among(claims).filter(one -> !one.claim().isOfDisk() || !elsewhere.contains(resource))
                    .ifPresent(one -> problems.add(new Problem(resource.at(), severity(one), sentence(resource, one),
                            one.remedy(), "essential")));
            if (claims.stream().anyMatch(SystemNames::isSsh)) {
                problems.add(new Problem(resource.at(), Problem.Severity.WARNING, subject(resource)
                        + " is the SSH server, so nobody can log in to the nodes that do not run its service",
                        "give the service a second sshd, with a unit of its own", "ssh-resource"));
            }
        });
        return problems;
    }

    /** The disks of a workstation say little about those of the nodes. */
    private Problem.Severity severity(Essential essential) {
        return essential.claim().isOfDisk() && essentials.node().isEmpty() ? Problem.Severity.WARNING
                : Problem.Severity.ERROR;
    }

    /** The resources that this node never runs. The name of a shared disk may mean its own system disk here. */
    private Set<Element> onlyElsewhere() {
        Set<Element> parts = Collections.newSetFromMap(new IdentityHashMap<>());
        if (essentials.found().values().stream().anyMatch(one -> one.claim().isOfDisk())) {
            var services = ServiceSettings.allOf(cluster).values();
            services.forEach(service -> parts.addAll(index.parts(service.use())));
            services.stream().filter(this::mayRunHere).flatMap(service -> index.parts(service.use()).stream())
                    .forEach(parts::remove);
        }
        return parts;
    }

    private boolean mayRunHere(ServiceSettings service) {
        return index.runsOn(essentials.node(), service.definition());
    }

    private static String sentence(Element resource, Essential essential) {
        return subject(resource) + " " + essential.predicate();
    }

    private static String subject(Element resource) {
        return resource.name() + " " + Problem.quoted(ResourceNaming.nameOf(resource));
    }
}

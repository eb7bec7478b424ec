package org.quorate.config.validation;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.config.placement.Amounts;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;

/** Validation rules for what services ask of a node: {@code require} with {@code check}, and {@code needs}. */
final class RequirementRules {
    private final Problems problems;
    private final Element cluster;
    private final Collection<Amounts> capacities;
    /** The first check of each name. */
    private final Map<String, Element> checks = new LinkedHashMap<>();

    RequirementRules(Problems problems, Element cluster) {
        this.problems = problems;
        this.cluster = cluster;
        capacities = Amounts.capacities(cluster).values();
    }

    void check(Collection<ServiceSettings> services) {
        cluster.children("rm").flatMap(rm -> rm.children("check")).forEach(this::checkDefinition);
        cluster.children("clusternodes").flatMap(nodes -> nodes.children("clusternode"))
                .forEach(node -> checkAmounts(node, "capacity"));
        for (var service : services) {
            service.require().stream().filter(name -> !checks.containsKey(name))
                    .forEach(name -> undefined(service, name));
            checkAmounts(service.definition(), "needs");
            checkRoom(service);
        }
    }

    private void checkDefinition(Element check) {
        String name = check.attribute("name", "");
        if (!name.matches("[\\p{L}\\p{N}_.-]{1,64}")) {
            problems.error(check, "check-name", "check name " + Problem.quoted(name) + " cannot be used in require",
                    "use 1 to 64 letters, digits, dots, dashes and underscores");
        } else if (checks.putIfAbsent(name, check) != null) {
            problems.error(check, "check-name", "second check " + Problem.quoted(name) + " (first in line "
                    + checks.get(name).at().line() + ")", "rename it");
        }
        if (check.attribute("program", "").isBlank()) {
            problems.error(check, "parameter-missing", "check " + Problem.quoted(name) + " has no program",
                    "set its program");
        }
    }

    private void undefined(ServiceSettings service, String name) {
        var meant = problems.near(name, checks.keySet());
        problems.add(service.definition().at(), meant.isPresent() ? Problem.Severity.WARNING : Problem.Severity.NOTICE,
                "require-undefined", Problem.cut(service.name()) + " requires " + Problem.quoted(name)
                        + ", which is no check", meant.orElse("it starts only where an agent sets that attribute"));
    }

    private void checkAmounts(Element element, String attribute) {
        Amounts.parse(element.attribute(attribute, "")).wrong().stream().findFirst().ifPresent(word ->
                problems.error(element, "amount", Problem.quoted(word) + " in " + attribute + " is not NAME=AMOUNT",
                        "write each name once, as in memory=8G cpu=2, with whole numbers up to 1024T"));
    }

    private void checkRoom(ServiceSettings service) {
        var needs = service.needs().byName().entrySet();
        if (!needs.isEmpty() && capacities.stream().noneMatch(capacity -> needs.stream()
                .allMatch(need -> need.getValue() <= capacity.of(need.getKey())))) {
            problems.error(service.definition(), "needs-capacity", "no node has the capacity that "
                    + Problem.cut(service.name()) + " needs", "set capacity on the clusternodes, or lower needs");
        }
    }
}

package org.quorate.rgmanager.prediction;

import java.util.LinkedHashSet;
import java.util.List;
import org.quorate.prediction.Preview.Hazard;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;

/** The predicted switchovers from or to an instance whose agent has found that one would break something. */
final class RiskySwitchovers {
    private RiskySwitchovers() {}

    /** A sentence for each such instance. */
    static List<Hazard> in(List<PredictedChanges> runs, ServiceConfiguration running, ManagerSnapshot state) {
        var lines = new LinkedHashSet<String>();
        for (var service : running.replicated().all()) {
            var names = running.replicated().promoted(service).stream().map(AttributeNames::findings).toList();
            var involved = runs.stream().map(run -> List.of(run.formerOwnerOf(service), run.ownerOf(service)))
                    .filter(pair -> !pair.contains("") && !pair.getFirst().equals(pair.getLast()))
                    .flatMap(List::stream).toList();
            state.attributes().stream().filter(one -> names.contains(one.name())).map(one -> running.nameOf(one.node()))
                    .filter(involved::contains).forEach(node -> lines.add("the instance of " + service + " on " + node
                            + " is not ready for a switchover ('quorate status' says why)"));
        }
        return lines.stream().map(text -> new Hazard(Hazard.Kind.UNREADY_INSTANCE, text)).toList();
    }
}

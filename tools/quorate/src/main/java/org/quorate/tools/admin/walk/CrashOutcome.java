package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Optional;
import org.quorate.prediction.Fate;
import org.quorate.prediction.Prediction;
import org.quorate.tools.admin.change.Names;
import org.quorate.walk.Outage;

/** The places of the services after a crash, compared with the prediction. */
record CrashOutcome(StepContext context) {
    /** An election among replicas, or a node that is back at once, may change the place. Only no place is a failure. */
    String compare(Prediction prediction) throws IOException, InterruptedException {
        var lines = new ArrayList<String>();
        for (var outcome : prediction.services().stream().filter(one -> one.is(Fate.MOVES)).toList()) {
            String name = Names.shortName(outcome.service());
            String predicted = String.join(" or ", outcome.to());
            context.patience().require(() -> Optional.of(name + " has not come back; the prediction was " + predicted)
                    .filter(_ -> arrival(outcome.service()).isEmpty()));
            String arrival = arrival(outcome.service()).orElseThrow();
            lines.add(name + " came back on " + arrival
                    + (outcome.to().contains(arrival) ? ", as predicted" : ", but the prediction was " + predicted));
        }
        return String.join("; ", lines);
    }

    /** Where a service has come back first. */
    private Optional<String> arrival(String service) {
        return new StepChooser(context.journal()).movedBy(context.index()).stream()
                .filter(one -> one.service().equals(service) && !one.lasts()).map(Outage::to).findFirst();
    }
}

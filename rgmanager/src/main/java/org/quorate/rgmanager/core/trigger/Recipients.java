package org.quorate.rgmanager.core.trigger;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.LeadingNumber;
import org.quorate.rgmanager.core.rule.ConfigPath;

/**
 * All recipients of a cluster.conf.
 *
 * @param all      as they stand in the document
 * @param problems what was wrong with those that are passed over
 */
public record Recipients(List<Recipient> all, List<String> problems) {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    public Recipients {
        all = List.copyOf(all);
        problems = List.copyOf(problems);
    }

    /** Reads each {@code rm/notify}. */
    public static Recipients read(ClusterConfig cluster) {
        var all = new ArrayList<Recipient>();
        var problems = new ArrayList<String>();
        for (var element : ConfigPath.root(cluster.root(), "cluster").children("rm").children("notify").elements()) {
            var place = ConfigPath.root(element, "notify");
            var program = written(place, "program");
            var mail = written(place, "mail");
            String name = "for " + program.or(() -> mail).orElse("nobody");
            if (program.isEmpty() && mail.isEmpty()) {
                problems.add("notify has neither program nor mail; ignoring it");
                continue;
            }
            int seconds = place.attribute("timeout").map(LeadingNumber::of).orElse(0);
            EventTriggers.subject(cluster, place, name, problems).ifPresent(subject -> all.add(new Recipient(subject,
                    program, mail, seconds < 1 ? LIMIT : Duration.ofSeconds(seconds))));
        }
        return new Recipients(all, problems);
    }

    private static Optional<String> written(ConfigPath element, String attribute) {
        return element.attribute(attribute).map(String::strip).filter(text -> !text.isEmpty());
    }
}

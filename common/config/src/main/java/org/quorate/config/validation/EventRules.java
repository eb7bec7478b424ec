package org.quorate.config.validation;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Range;
import org.quorate.config.xml.Section;

/** The scripts of central processing, and what of {@code rm} is old. */
final class EventRules {
    private static final Range PRIORITY = Range.of(1, 99).codes("priority", "priority-range");
    private static final Range LOG_LEVEL = Range.of(0, 7).codes("int", "log-level-range");

    private EventRules() {}

    static void check(Section rm, ClusterConfig config) {
        rm.number("log_level", LOG_LEVEL);
        for (String old : List.of("log_level", "log_facility")) {
            if (rm.has(old)) {
                rm.problems().add(rm.element().orElseThrow().at(), Problem.Severity.NOTICE, "deprecated",
                        old + " of rm is deprecated", "use logging");
            }
        }
        Set<String> nodes = config.nodeNames();
        Set<String> services = rm.element().stream().flatMap(e -> e.children().stream())
                .filter(e -> e.name().equals("service") || e.name().equals("vm"))
                .flatMap(e -> e.attribute("name").or(() -> e.attribute("ref")).map(n -> e.name() + ":" + n).stream())
                .collect(Collectors.toSet());
        for (Section event : rm.child("events").children("event")) {
            event.requiredName();
            event.lenient().number("priority", PRIORITY);
            subject(event, nodes, services);
        }
        for (Section notify : rm.children("notify")) {
            subject(notify, nodes, services);
            if (notify.text("program").isEmpty() && notify.text("mail").isEmpty()) {
                notify.warning("notify-nobody", "notify has neither program nor mail", "no notifications are sent");
            }
            notify.text("program").filter(path -> !path.startsWith("/")).ifPresent(path -> notify.warning("notify-path",
                    "program " + Problem.quoted(path) + " of notify is not an absolute path", "it will not be found"));
        }
    }

    private static void subject(Section event, Set<String> nodes, Set<String> services) {
        event.node(event.text("node").orElse(""), nodes);
        event.text("service").filter(name -> !services.contains(name) && !services.contains("service:" + name))
                .ifPresent(name -> event.warning("service-undefined", "service " + Problem.quoted(name) + " of "
                        + event.subject() + " does not exist", "it never matches"));
    }
}

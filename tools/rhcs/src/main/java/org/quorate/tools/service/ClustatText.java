package org.quorate.tools.service;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERABLE;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.Instance;
import org.quorate.protocol.rgmanager.InstanceState;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Printf;

/** The cluster as text, as people and scripts know it from RHEL 6. */
public final class ClustatText {
    private static final int LONGEST = 64;
    private static final int STATE = 14;
    /** Columns that are left for the state and what is between the fields. */
    private static final int BESIDE_SERVICES = 20;

    private final ClusterView view;
    private final ClustatFilter wanted;
    private final int memberWidth;
    private final int serviceWidth;
    private final ClockText times;
    private final StringBuilder text = new StringBuilder();

    /**
     * Nothing is written.
     *
     * @param columns of the terminal, 80 without one
     */
    public ClustatText(ClusterView view, ClustatFilter wanted, int columns, ClockText times) {
        this.view = view;
        this.wanted = wanted;
        this.times = times;
        memberWidth = Math.min(columns / 2, LONGEST);
        serviceWidth = Math.min((columns - BESIDE_SERVICES) / 2, LONGEST);
    }

    /** All of it. */
    public String at(long epochSeconds) {
        if (!view.ready()) {
            text.append("Service states unavailable: ").append(view.whyNotReady()).append('\n');
        }
        if (wanted.all()) {
            line("Cluster Status for %s @ %s", view.status().clusterName(), times.ctime(epochSeconds));
            line("Member Status: %s\n", view.quorate() ? "Quorate" : "Inquorate");
        }
        if (wanted.members()) {
            members();
        }
        if (wanted.services() && view.services().isPresent()) {
            services();
        }
        return text.toString();
    }

    private void line(String format, Object... values) {
        text.append(Printf.format(format + "\n", values));
    }

    private void members() {
        String columns = " %-" + memberWidth + "." + memberWidth + "s%-4.4s %s";
        line(columns, "Member Name", "ID", "Status");
        line(columns, "------ ----", "----", "------");
        for (var member : view.members()) {
            if (wanted.member().isEmpty() || wanted.member().get().equals(member.name())) {
                line(" %-" + memberWidth + "." + memberWidth + "s %4d %s", member.name(), member.id(),
                        statusOf(member));
            }
        }
        text.append('\n');
    }

    private static String statusOf(ClusterView.Node member) {
        var status = new StringBuilder(member.online() ? "Online" : "Offline");
        status.append(member.local() ? ", Local" : "");
        status.append(member.estranged() && member.online() ? ", Estranged" : "");
        if (member.master()) {
            status.append(", RG-Master");
        } else if (member.worker()) {
            status.append(", RG-Worker");
        } else if (member.manager()) {
            status.append(", rgmanager");
        }
        // At the end, where scripts that look for what stands before it find that as ever.
        return status.append(member.disk() ? ", Quorum Disk" : "").append(member.maintenance() ? ", maintenance" : "")
                .toString();
    }

    private void services() {
        var shown = view.services().orElseThrow().stream()
                .filter(s -> wanted.service().isEmpty() || wanted.service().get().equals(s.name().text())).toList();
        if (shown.isEmpty()) {
            return;
        }
        if (wanted.details()) {
            text.append("Service Information\n------- -----------\n\n");
            shown.forEach(this::details);
            return;
        }
        row("Service Name", "Owner (Last)", "State");
        row("------- ----", "----- ------", "-----");
        for (var service : shown) {
            row(service.name().text(), ownerOf(service), stateOf(service));
            view.instancesOf(service).forEach(this::instance);
        }
    }

    /** The note is the one field that is not cut: it may be the reason for a failure. */
    private void instance(Instance instance) {
        String field = "%-" + serviceWidth + "." + serviceWidth + "s";
        text.append(Printf.format(" " + field + " " + field + " %s", "  " + view.nameOf(instance.node()),
                instance.state(), noteOf(instance)).stripTrailing()).append('\n');
    }

    private static String noteOf(Instance instance) {
        return Stream.of(instance.score().isEmpty() ? "" : "score " + instance.score(), instance.note())
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(", ")).replaceAll("\\p{Cc}", " ");
    }

    private void row(String name, String owner, String state) {
        String field = "%-" + serviceWidth + "." + serviceWidth + "s";
        line(" " + field + " " + field + " %-" + STATE + "." + STATE + "s", name, owner, state);
    }

    private String ownerOf(ServiceRecord service) {
        var everywhere = view.instancesOf(service).stream().filter(instance -> instance.is(InstanceState.STARTED))
                .map(instance -> view.nameOf(instance.node())).toList();
        if (!everywhere.isEmpty()) {
            return String.join(" ", everywhere);
        }
        if (!service.is(STOPPED, DISABLED, FAILED, RECOVERABLE)) {
            return view.nameOf(service.owner());
        }
        String last = view.nameOf(service.lastOwner());
        int room = serviceWidth - "()".length();
        return "(" + (last.length() > room ? last.substring(0, room) : last) + ")";
    }

    private static String stateOf(ServiceRecord service) {
        String flags = (service.frozen() ? "Z" : "") + (service.partial() ? "P" : "");
        if (flags.isEmpty()) {
            return service.state().text();
        }
        int room = STATE - flags.length() - "[]".length();
        return Printf.format("%-" + room + "." + room + "s[%s]", service.state().text(), flags);
    }

    private void details(ServiceRecord service) {
        line("Service Name      : %s", service.name());
        line("  Current State   : %s (%d)", service.state().text(), service.state().number());
        line("  Flags           : %s (%d)", flagsOf(service), service.flags());
        line("  Owner           : %s", view.nameOf(service.owner()));
        line("  Last Owner      : %s", view.nameOf(service.lastOwner()));
        for (var instance : view.instancesOf(service)) {
            line("  Instance        : %s", (view.nameOf(instance.node()) + " " + instance.state() + " "
                    + noteOf(instance)).strip());
        }
        line("  Last Transition : %s\n", times.ctime(service.transition()));
    }

    private static String flagsOf(ServiceRecord service) {
        if (service.frozen() && service.partial()) {
            return "frozen, partial";
        }
        return service.frozen() ? "frozen" : service.partial() ? "partial" : "none";
    }
}

package org.quorate.tools.service;

import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Printf;
import org.quorate.tools.cman.LinkText;

/** The cluster as XML, version 4.1.1 of clustat's own form. */
public final class ClustatXml {
    private final ClusterView view;
    private final ClustatFilter wanted;
    private final ClockText times;
    private final StringBuilder text = new StringBuilder();

    /** Nothing is written. */
    public ClustatXml(ClusterView view, ClustatFilter wanted, ClockText times) {
        this.view = view;
        this.wanted = wanted;
        this.times = times;
    }

    /** All of it. */
    public String document() {
        text.append("<?xml version=\"1.0\"?>\n<clustat version=\"4.1.1\">\n");
        if (wanted.all()) {
            line("  <cluster name=\"%s\" id=\"%d\" generation=\"%d\"/>", escaped(view.status().clusterName()),
                    view.status().clusterId(), view.status().epoch());
            line("  <quorum quorate=\"%d\" groupmember=\"%d\"/>", number(view.quorate()),
                    number(view.members().stream().anyMatch(m -> m.local() && m.manager())));
        }
        if (wanted.members()) {
            text.append("  <nodes>\n");
            view.members().stream().filter(m -> wanted.member().isEmpty() || wanted.member().get().equals(m.name()))
                    .forEach(this::node);
            text.append("  </nodes>\n");
        }
        if (wanted.services() && view.services().isPresent()) {
            text.append("  <groups>\n");
            view.services().get().stream()
                    .filter(s -> wanted.service().isEmpty() || wanted.service().get().equals(s.name().text()))
                    .forEach(this::group);
            text.append("  </groups>\n");
        }
        return text.append("</clustat>\n").toString();
    }

    private void line(String format, Object... values) {
        text.append(Printf.format(format + "\n", values));
    }

    private static int number(boolean is) {
        return is ? 1 : 0;
    }

    private void node(ClusterView.Node node) {
        line("    <node name=\"%s\" state=\"%d\" local=\"%d\" estranged=\"%d\" rgmanager=\"%d\" rgmanager_master=\"%d\""
                + " qdisk=\"%d\" nodeid=\"0x%08x\"%s%s/>", escaped(node.name()), number(node.online()),
                number(node.local()), number(node.estranged()), number(node.manager()), number(node.master()),
                number(node.disk()), node.id(), node.maintenance() ? " maintenance=\"1\"" : "",
                node.links().isEmpty() ? "" : " links=\"" + LinkText.states(node.links(), ",") + '"');
    }

    private void group(ServiceRecord service) {
        String flags = (service.frozen() ? "frozen" : "") + (service.frozen() && service.partial() ? " " : "")
                + (service.partial() ? "partial" : "");
        line("    <group name=\"%s\" state=\"%d\" state_str=\"%s\" flags=\"%d\" flags_str=\"%s\" owner=\"%s\""
                + " last_owner=\"%s\" restarts=\"%d\" last_transition=\"%d\" last_transition_str=\"%s\"/>",
                escaped(service.name().text()), service.state().number(), service.state().text(), service.flags(),
                flags, escaped(view.nameOf(service.owner())), escaped(view.nameOf(service.lastOwner())),
                service.restarts(), service.transition(), times.ctime(service.transition()));
    }

    private static String escaped(String value) {
        return value.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;")
                .replace("\n", "&#10;").replace("\t", "&#9;").replace("\r", "&#13;");
    }
}

package org.quorate.config.schema;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The order and the explanations that both forms of the reference share. The texts have no markup. */
final class ReferenceText {
    static final String WITHOUT_AGENT = "Quorate has no agent for these types of RHCS. A service that uses one does not"
            + " start until you put its agent into /usr/share/cluster on each node. That agent also decides when a"
            + " change takes effect. An ocf, systemd or script resource can often do the same job.";
    static final String NO_AGENT = "No agent is included.";

    private static final Map<String, List<String>> NOTES = Map.of(
            "cman", List.of("With last_node_standing, a cluster survives one failure after another down to a single"
                    + " node. If more than two voters have an even sum, the lowest node id gets one more vote. The last"
                    + " two race as with two_node if their votes are equal. After a power failure, a majority must"
                    + " return, or all other nodes be off. The setting is ignored while a quorum disk has votes."),
            "fence_daemon", List.of("The device time in the default of race_delay is what the slowest fence method"
                    + " needs to switch a node off. Until a fencing or a drill has measured that, it is about 20 s.",
                    "clean_start is ignored with two_node, and with an expected_votes so low that a minority may"
                    + " start."));

    private ReferenceText() {}

    /** Paragraphs that follow an element's attributes. */
    static List<String> notes(ElementRule element) {
        return NOTES.getOrDefault(element.name(), List.of());
    }

    /** The attributes, those without effect last. */
    static List<AttributeRule> attributes(ElementRule element) {
        return element.attributes().stream().sorted(Comparator.comparing(one -> one.live() == Live.NEVER)).toList();
    }

    /** The children, those without effect last. */
    static List<ElementRule> children(ElementRule element) {
        return element.children().stream().sorted(Comparator.comparing(ReferenceText::isIgnored)).toList();
    }

    static boolean isIgnored(ElementRule element) {
        return !element.attributes().isEmpty() && element.children().stream().allMatch(ReferenceText::isIgnored)
                && element.attributes().stream().allMatch(one -> one.live() == Live.NEVER);
    }
}

package org.quorate.config;

import static org.quorate.config.xml.Problem.Severity.ERROR;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.quorate.config.schema.SchemaSection;
import org.quorate.config.xml.Section;

/**
 * Timing and protection of the messages between nodes: the section {@code totem}.
 *
 * @param token        silence after which a member is lost
 * @param tokenWritten whether it stands in the file; a quorum disk judges a written one only
 * @param secauth      whether messages are authenticated and encrypted
 * @param keyfile      where {@code cman} names none
 */
public record TotemConfig(Duration token, boolean tokenWritten, boolean secauth, Optional<String> keyfile) {
    /** Corosync takes no less either: it is the time of a few ticks of the kernel. */
    private static final Duration LEAST_TOKEN = Duration.ofMillis(30);
    private static final Map<String, Boolean> RRP_MODES = Map.of("none", false, "active", true, "passive", true);
    private static final Map<String, Boolean> ON_OFF = Map.of("on", true, "off", false);

    static TotemConfig of(Section totem) {
        if (totem.has("transport")) {
            totem.error("totem-transport", "transport belongs to cman, not totem", "move it to cman");
        }
        SchemaSection values = SchemaSection.of(totem);
        Duration token = values.time("token");
        if (token.compareTo(LEAST_TOKEN) < 0) {
            totem.error("token-short", "token " + token.toMillis() + " ms is too short for nodes to respond",
                    "use 300 or more");
        }
        values.check("rrp_problem_count_threshold", "join", "consensus", "fail_recv_const",
                "token_retransmits_before_loss_const", "seqno_unchanged_const", "miss_count_const", "netmtu",
                "window_size", "max_messages", "rrp_problem_count_mcast_threshold", "rrp_problem_count_timeout",
                "rrp_autorecovery_check_timeout");
        totem.word("rrp_mode", false, RRP_MODES, ERROR, "none, active or passive");
        return new TotemConfig(token, totem.has("token"), totem.word("secauth", true, ON_OFF, ERROR, "on or off"),
                totem.text("keyfile"));
    }
}

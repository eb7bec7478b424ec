package org.quorate.config;

import static java.time.temporal.ChronoUnit.SECONDS;

import java.time.Duration;
import java.util.OptionalInt;
import org.quorate.config.xml.Section;

/**
 * The settings of the section {@code rm}. Its resources are read by rgmanager, since the agents installed on a node
 * define them.
 *
 * @param statusPollInterval how often due status checks are looked for; 10 s
 * @param statusChildMax     status checks at once; empty for no limit
 * @param centralProcessing  whether one node decides by event scripts
 * @param disabled           whether rgmanager does not run
 */
public record RmConfig(Duration statusPollInterval, OptionalInt statusChildMax, boolean centralProcessing,
        boolean disabled) {
    static RmConfig of(Section written) {
        Section rm = written.lenient();
        // These have no effect, but a wrong value is reported.
        rm.time("transition_throttling", Duration.ZERO, SECONDS);
        rm.flag("reboot_on_pid_exhaustion", false);
        rm.child("failoverdomains");
        return new RmConfig(Duration.ofSeconds(rm.leadingNumber("status_poll_interval").orElse(10)),
                rm.leadingNumber("status_child_max"), rm.leadingFlag("central_processing"),
                rm.flag("disabled", false));
    }
}

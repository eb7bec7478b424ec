package org.quorate.config;

import java.time.Duration;
import java.util.OptionalInt;
import org.quorate.config.schema.SchemaSection;
import org.quorate.config.xml.Section;

/**
 * The settings of the section {@code rm}. Its resources are read by rgmanager, since the agents installed on a node
 * define them.
 *
 * @param statusPollInterval how often due status checks are looked for
 * @param statusChildMax     status checks at once; empty for no limit
 * @param centralProcessing  whether one node decides by event scripts
 * @param keepOrders         whether the administrator's orders outlast a stop of all nodes
 * @param disabled           whether rgmanager does not run
 */
public record RmConfig(Duration statusPollInterval, OptionalInt statusChildMax, boolean centralProcessing,
        boolean keepOrders, boolean disabled) {
    static RmConfig of(Section written) {
        Section rm = written.lenient();
        SchemaSection values = SchemaSection.of(rm);
        values.check("transition_throttling", "reboot_on_pid_exhaustion");
        rm.child("failoverdomains");
        OptionalInt seconds = rm.leadingNumber("status_poll_interval");
        return new RmConfig(
                seconds.isPresent() ? Duration.ofSeconds(seconds.getAsInt())
                        : values.presetTime("status_poll_interval"),
                rm.leadingNumber("status_child_max"), rm.leadingFlag("central_processing"), values.flag("keep_orders"),
                values.flag("disabled"));
    }
}

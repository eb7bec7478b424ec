package org.quorate.rgmanager.core.tree;

import java.time.Duration;
import java.util.Optional;
import org.quorate.config.resource.HealthTarget;
import org.quorate.config.xml.LeadingNumber;
import org.quorate.protocol.rgmanager.ResourceFailure;
import org.quorate.rgmanager.core.rule.AgentDuration;
import org.quorate.rgmanager.core.rule.ConfigPath;

/**
 * The health check of one use of a resource.
 *
 * @param target   a text that {@link HealthTarget} can parse
 * @param failures so many failed attempts in a row are a failure, unless the service is busy meanwhile
 * @param patience for so long the attempts may fail after a start, or while the service is busy
 */
public record HealthCheck(String target, Duration interval, Duration timeout, int failures, Duration patience) {
    /** The operation of the call that waits for a pass after a start. No agent is asked for it. */
    public static final String OPERATION = ResourceFailure.HEALTH;
    /** The exit code of that call if the check fails while the service is busy. */
    public static final int BUSY = 75;
    /** Its exit code if the check's program cannot be run. */
    public static final int UNUSABLE = 127;

    static Optional<HealthCheck> read(ConfigPath use) {
        return use.attribute(HealthTarget.ATTRIBUTE).filter(text -> HealthTarget.parse(text).isPresent())
                .map(target -> new HealthCheck(target, time(use, "__health_interval", 3),
                        time(use, HealthTarget.TIMEOUT, 3),
                        use.attribute("__health_failures").map(LeadingNumber::of).filter(count -> count > 0).orElse(3),
                        time(use, "__health_patience", 120)));
    }

    private static Duration time(ConfigPath use, String attribute, int usualSeconds) {
        return use.attribute(attribute).map(AgentDuration::parse).filter(Duration::isPositive)
                .orElse(Duration.ofSeconds(usualSeconds));
    }
}

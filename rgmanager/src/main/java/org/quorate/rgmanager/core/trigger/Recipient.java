package org.quorate.rgmanager.core.trigger;

import java.time.Duration;
import java.util.Optional;
import org.quorate.rgmanager.core.trigger.EventTrigger.Subject;

/**
 * A recipient of notifications: {@code notify}.
 *
 * @param subject which events
 * @param program run for each, if any
 * @param mail    addresses that are written to, if any
 * @param limit   after which a program that still runs is killed
 */
public record Recipient(Subject subject, Optional<String> program, Optional<String> mail, Duration limit) {}

package org.quorate.conga.access;

import java.time.Duration;

/** How long a session lasts without input, and in all. */
public record SessionLimits(Duration idle, Duration total) {
    public static final SessionLimits DEFAULT = new SessionLimits(Duration.ofMinutes(15), Duration.ofHours(8));
}

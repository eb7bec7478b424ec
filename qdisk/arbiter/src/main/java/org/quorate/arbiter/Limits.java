package org.quorate.arbiter;

import java.time.Duration;

/**
 * The bounds on what an arbiter spends.
 *
 * @param clusters  enrolled clusters
 * @param sessions  connections that have proved a key
 * @param strangers connections that have not yet; one more ends the oldest
 * @param login     the time for that proof
 * @param idle      the time from one request to the next
 */
record Limits(int clusters, int sessions, int strangers, Duration login, Duration idle) {
    static final Limits STANDARD = new Limits(256, 1024, 256, Duration.ofSeconds(5), Duration.ofSeconds(60));
}

package org.quorate.packaging;

import java.time.Instant;

/**
 * The values that all packages of one build share.
 *
 * @param version version and package release, such as {@code 0.2.0-1}
 * @param time    the modification time of every file
 */
record Release(String version, Instant time, String maintainer) {}

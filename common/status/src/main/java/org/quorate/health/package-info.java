/**
 * The one judgement of a cluster's health, which the console, its API, the metrics and {@code quorate check} show.
 * It does no I/O and is told the time; {@code read} asks the daemons.
 */
package org.quorate.health;

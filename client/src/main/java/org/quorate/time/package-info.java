/**
 * Time as the cores see it: moments that only grow, handed in from outside, by a clock or by a virtual timeline.
 * Tests on a timeline draw their seeded choices from {@link org.quorate.time.Chance}.
 *
 * <p><b>Must not know:</b> anything else. Wall-clock time is for display and lives where it is displayed.
 */
package org.quorate.time;

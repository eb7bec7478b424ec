/**
 * The way of a new peak from the program that has timed it to the local ccsd, which keeps the margins.
 *
 * <p><b>Must not know:</b> what is timed, or where ccsd stores it. It touches no disk.
 */
package org.quorate.margin.report;

/**
 * Parts that all commands share: option handling, error texts, and formatting of numbers and times.
 *
 * <p><b>Must not know:</b> any one command; daemons and what is asked of them.
 */
package org.quorate.tools.cli;

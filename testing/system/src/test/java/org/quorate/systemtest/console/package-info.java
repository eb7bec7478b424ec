/** Conga's programs as installed: in a real browser, and against real nodes. */
package org.quorate.systemtest.console;

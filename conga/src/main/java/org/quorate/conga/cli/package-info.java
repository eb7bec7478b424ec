/** The frame of Conga's small commands: help, version, messages and exit status. */
package org.quorate.conga.cli;

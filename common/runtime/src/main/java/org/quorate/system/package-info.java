/**
 * The system that the daemons and commands live in: file locations, atomic writes and child processes.
 *
 * <p><b>Knows:</b> paths, files and processes. <b>Must not know:</b> what files contain, what processes are for.
 */
package org.quorate.system;

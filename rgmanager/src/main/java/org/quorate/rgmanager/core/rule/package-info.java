/**
 * Resource types as their agents' meta-data describe them: parameters, actions, children, exit codes.
 *
 * <p><b>Knows:</b> XML elements. <b>Must not know:</b> resource trees, services; threads, clocks, files, sockets.
 */
package org.quorate.rgmanager.core.rule;

/**
 * The rules of a step that fences or reboots a node, as a core of events and effects.
 *
 * <p><b>Knows:</b> when a node may be reset, what fenced may be told, and when the step has passed. <b>Must not
 * know:</b> any socket, agent or clock.
 */
package org.quorate.tools.core;

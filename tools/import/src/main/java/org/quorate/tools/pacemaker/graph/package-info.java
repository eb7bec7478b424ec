/**
 * Graph algorithms for constraints. They take linear time and do not recurse, because a chain may be thousands long.
 *
 * <p><b>Must not know:</b> what the vertices are.
 */
package org.quorate.tools.pacemaker.graph;

/**
 * The commands' view of the local dlmd.
 *
 * <p>Source: dlm_tool(8).
 */
package org.quorate.tools.lock;

/**
 * A drill or patch as the cluster stores it, and its report as typed values. Both are called walks.
 *
 * <p><b>Knows:</b> {@code wire} and {@code system}. <b>Must not know:</b> which step comes next or how it is taken, and
 * never the command of a patch.
 */
package org.quorate.walk;

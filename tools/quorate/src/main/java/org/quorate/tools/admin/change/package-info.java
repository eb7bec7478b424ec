/**
 * The course of each change that {@code quorate} makes: predict, object, act, and wait.
 *
 * <p><b>Must not know:</b> the single commands, or any rule of the daemons. Effects come from the predictor.
 */
package org.quorate.tools.admin.change;

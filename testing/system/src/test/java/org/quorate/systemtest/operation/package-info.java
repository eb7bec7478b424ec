/**
 * An administrator's ordinary days on whole machines: the suite is installed, started, stopped, upgraded and replaced
 * by the commands that the documentation names, while services run.
 */
package org.quorate.systemtest.operation;

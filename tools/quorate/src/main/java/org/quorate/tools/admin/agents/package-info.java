/** {@code quorate agents}: the resource and fence agents of this machine, and their parameters. */
package org.quorate.tools.admin.agents;

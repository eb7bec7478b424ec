/** What {@code quorate} does beside a node of release 0.6.0. The next release deletes this package. */
package org.quorate.tools.admin.lastrelease;

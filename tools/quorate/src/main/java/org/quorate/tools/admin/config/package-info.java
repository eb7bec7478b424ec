/** {@code quorate config}: cluster.conf as a whole. */
package org.quorate.tools.admin.config;

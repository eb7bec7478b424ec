/** The audit log of ricci and luci: writing, sealing and export. Knows nothing about clusters. */
package org.quorate.conga.audit;

/** The XML protocol of ricci 1.0, for RHEL 6 clients. It has the same trust, operations and audit as the JSON API. */
package org.quorate.conga.legacy;

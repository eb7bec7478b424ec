/** The machine's own accounts: PAM, groups, and giving up root. Knows neither HTTP nor clusters. */
package org.quorate.conga.host;

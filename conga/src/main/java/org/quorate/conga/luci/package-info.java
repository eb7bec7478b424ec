/** The web console's server. It reaches clusters only through their ricci agents. */
package org.quorate.conga.luci;

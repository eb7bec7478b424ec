/** HTTP and JSON for ricci, luci and the editor. Only this package knows Jetty; it knows nothing about clusters. */
package org.quorate.conga.http;

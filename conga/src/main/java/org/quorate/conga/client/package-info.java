/** The client of ricci's JSON API, for luci and ccs. */
package org.quorate.conga.client;

/** luci's users: accounts, roles, sessions, and the check before each route. Knows clusters only by name. */
package org.quorate.conga.access;

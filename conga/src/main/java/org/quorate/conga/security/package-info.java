/** Keys, passwords, permissions and the audit log. Knows nothing about clusters. */
package org.quorate.conga.security;

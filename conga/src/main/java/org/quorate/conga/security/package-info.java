/** Keys, secrets and permissions. Knows nothing about clusters. */
package org.quorate.conga.security;

/** The actions that the core asks of the supervisor. */
package org.quorate.postgres.core.step;

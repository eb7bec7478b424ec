/** The forms that the command {@code quorate postgres} shares with the supervisor of a database. */
package org.quorate.config.postgres;

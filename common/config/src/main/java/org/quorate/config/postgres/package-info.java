/** The forms and rules that the commands and the predictions share with the supervisor of a database. */
package org.quorate.config.postgres;

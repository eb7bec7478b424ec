/**
 * Records who has given a command.
 *
 * <p><b>Knows:</b> {@code event}, {@code tools.ccs}. <b>Must not know:</b> any single command.
 */
package org.quorate.tools.given;

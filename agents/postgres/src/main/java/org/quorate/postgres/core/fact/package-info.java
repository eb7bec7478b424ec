/**
 * The observations from which the core decides: the cluster's attributes, the data directory and the server.
 *
 * <p><b>Knows:</b> the text forms that nodes share or store. <b>Must not know:</b> what is done about a fact, or how it
 * is observed. Positions in the WAL are counted in bytes.
 */
package org.quorate.postgres.core.fact;

/**
 * Read-only access to a configuration: XPath queries and validation findings.
 *
 * <p><b>Knows:</b> {@code config}, the client of ccsd. <b>Must not know:</b> edits and updates.
 */
package org.quorate.tools.ccs.query;

/**
 * ccsd's part in the record of events: it takes the spool to the disk, gives other members copies, and answers for the
 * cluster. None of it runs on the thread of the core.
 *
 * <p><b>Knows:</b> {@code event}, {@code ccsd.status}. <b>Must not know:</b> {@code ccsd.core}.
 */
package org.quorate.ccsd.nodeagent.event;

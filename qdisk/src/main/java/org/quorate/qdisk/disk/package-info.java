/** The format of a quorum disk, direct I/O on it, and the search for labels. Knows nothing of votes or elections. */
package org.quorate.qdisk.disk;

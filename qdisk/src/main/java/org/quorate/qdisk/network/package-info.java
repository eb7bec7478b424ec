/** An arbiter in place of a quorum disk: the connection to it, and its blocks. Knows nothing of votes or elections. */
package org.quorate.qdisk.network;

/**
 * The data directory: what it holds, the cluster's files in it, and the jobs that replace its content.
 *
 * <p><b>Must not know:</b> the running server, or when a copy may be replaced.
 */
package org.quorate.postgres.data;

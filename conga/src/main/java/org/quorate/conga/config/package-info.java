/** cluster.conf as text: edits that keep its layout, findings, differences and masked secrets. Does no I/O. */
package org.quorate.conga.config;

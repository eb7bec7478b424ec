/** The pages and drafts that luci and system-config-cluster share, and system-config-cluster itself. */
package org.quorate.conga.editor;

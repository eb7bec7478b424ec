/**
 * GFS2 under the real daemons. Each node in namespaces gets its kernel's lock manager and file system from a small
 * virtual machine; docs/dev/gfs2-tests.md says how. The product knows nothing of that.
 */
package org.quorate.systemtest.gfs2;

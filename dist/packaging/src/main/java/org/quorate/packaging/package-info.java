/**
 * Writes .deb, .rpm and .tar.gz files from staged directories, during the build. The output depends only on the files'
 * contents: not on the time, the user, the umask or the directory of the build. It knows nothing about the cluster.
 */
package org.quorate.packaging;

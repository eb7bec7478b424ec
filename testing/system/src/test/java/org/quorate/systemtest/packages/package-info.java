/** The published packages: the signed repositories, the release that writes them, and arm64 under an emulator. */
package org.quorate.systemtest.packages;

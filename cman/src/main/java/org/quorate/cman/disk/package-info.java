/** State that cmand keeps across restarts: epochs seen, starts counted, whether it held state at its end. */
package org.quorate.cman.disk;

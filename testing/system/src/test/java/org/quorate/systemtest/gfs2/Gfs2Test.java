package org.quorate.systemtest.gfs2;

import org.junit.jupiter.api.Tag;

/** The cases of GFS2 that CI runs. */
@Tag("alone")
@Tag("installed")
class Gfs2Test extends Gfs2Cases {
    @Override
    Kernel kernel() {
        return Kernel.OLDEST;
    }
}

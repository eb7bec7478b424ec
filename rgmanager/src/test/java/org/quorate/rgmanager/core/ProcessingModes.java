package org.quorate.rgmanager.core;

import java.util.List;
import org.quorate.testing.Sample;

/** The arguments of the test classes that run without and with central processing. */
final class ProcessingModes {
    /** For {@code @MethodSource}. */
    static final String CENTRAL = "org.quorate.rgmanager.core.ProcessingModes#central";

    private ProcessingModes() {}

    /** A sample leaves central processing to the classes that test only that. */
    static List<Boolean> central() {
        return Sample.isTaken() ? List.of(false) : List.of(false, true);
    }
}

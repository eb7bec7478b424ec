package org.quorate.walk;

import java.util.stream.Stream;

/** The kinds of walks, each with its words. */
public enum WalkMode {
    CRASH("drill --fence --crash"),
    FENCE("drill --fence"),
    SERVICES("drill"),
    PATCH_AND_REBOOT("node patch --reboot"),
    PATCH("node patch");

    private final String words;

    WalkMode(String words) {
        this.words = words;
    }

    /** The mode of the words after {@code quorate}. Of two modes that begin alike, the longer is declared first. */
    static WalkMode of(String command) {
        return Stream.of(values()).filter(mode -> command.startsWith(mode.words)).findFirst().orElse(SERVICES);
    }

    /** The words after {@code quorate}. */
    public String words() {
        return words;
    }

    /** Whether it is a patch, and no drill. */
    public boolean patches() {
        return this == PATCH || this == PATCH_AND_REBOOT;
    }
}

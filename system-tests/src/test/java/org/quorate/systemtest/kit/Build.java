package org.quorate.systemtest.kit;

import java.nio.file.Path;

/** The folders of the build under test. */
public final class Build {
    /** The source tree. */
    public static final Path HOME = Path.of(System.getProperty("quorate.source", "..")).toAbsolutePath().normalize();
    /** The installed tree, made by Maven's package phase. */
    public static final Path TREE = HOME.resolve("dist/target/root");

    private Build() {}
}

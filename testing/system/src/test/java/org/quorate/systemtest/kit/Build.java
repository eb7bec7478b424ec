package org.quorate.systemtest.kit;

import java.nio.file.Path;
import org.quorate.testing.SourceTree;

/** The folders of the build under test. */
public final class Build {
    /** The source tree. */
    public static final Path HOME = SourceTree.at("");
    /** The installed tree, made by Maven's package phase. */
    public static final Path TREE = HOME.resolve("dist/target/root");

    private Build() {}
}

package org.quorate.system;

import java.nio.file.Path;
import java.util.List;

/**
 * Where distributions keep init scripts and the links of run levels. {@code /etc/init.d} reaches the scripts on all of
 * them. On RHEL it is a link to {@code /etc/rc.d/init.d}, and on SUSE {@code /etc/rc.d} is a link to it.
 */
public final class InitLayout {
    /** A regular expression for every name of the scripts' folder, with the slash after it. */
    public static final String SCRIPTS = "/etc/(?:init\\.d|rc\\.d|rc\\.d/init\\.d)/";
    /** The same for the folder of a run level. */
    public static final String RUN_LEVELS = "/etc/(?:init\\.d/|rc\\.d/)?rc.\\.d/";

    private InitLayout() {}

    /** The folders that may hold the links of a run level. Debian has only the first, and SUSE only the second. */
    public static List<Path> runLevel(Paths paths, int level) {
        return List.of(paths.at("etc/rc" + level + ".d"), paths.at("etc/rc.d/rc" + level + ".d"));
    }
}

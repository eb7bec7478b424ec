package org.quorate.rgmanager.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the kernel's files about processes and control groups, which vanish with their subject. */
final class ProcFile {
    static final String SELF = "self";

    private ProcFile() {}

    /** The content without surrounding blanks; empty if the file is gone. */
    static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        } catch (IOException gone) {
            return "";
        }
    }

    /** A file of a process, which is given by its number or as {@link #SELF}. */
    static String read(Object process, String name) {
        return read(Path.of("/proc", process.toString(), name));
    }

    /** The number of one of a process's namespaces; empty if the process is gone. */
    static String namespace(Object process, String kind) {
        try {
            return Files.readSymbolicLink(Path.of("/proc", process.toString(), "ns", kind)).toString()
                    .replaceAll("\\D", "");
        } catch (IOException gone) {
            return "";
        }
    }
}

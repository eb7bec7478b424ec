package org.quorate.postgres.host;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Puts exceptions into words. */
public final class Failures {
    private Failures() {}

    /** One line; Java names only the file for the commonest errors of the file system. */
    public static String describe(Exception failure) {
        String cause = switch (failure) {
            case AccessDeniedException _ -> ": permission denied";
            case NoSuchFileException _ -> ": no such file or directory";
            case FileSystemException other when other.getReason() == null -> ": " + other.getClass().getSimpleName();
            default -> "";
        };
        return String.valueOf(failure.getMessage()).lines().findFirst().orElse(failure.toString()) + cause;
    }
}

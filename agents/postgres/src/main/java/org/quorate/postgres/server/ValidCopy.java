package org.quorate.postgres.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.quorate.config.postgres.SharedSettings;
import org.quorate.postgres.host.TextFiles;

/**
 * The last configuration that was valid, without its includes. It is kept in the data directory, in PostgreSQL's own
 * formats, so that it outlasts a reboot.
 *
 * @param automatic the settings of {@code ALTER SYSTEM}
 */
record ValidCopy(String settings, String automatic, String hba) {
    static final String SETTINGS = "quorate.valid.conf";
    static final String AUTOMATIC = "quorate.valid.auto";
    static final String HBA = "quorate.valid.hba";

    static boolean isIn(Path data) {
        return Files.exists(data.resolve(SETTINGS));
    }

    static ValidCopy in(Path data) {
        return new ValidCopy(TextFiles.read(data.resolve(SETTINGS)), TextFiles.read(data.resolve(AUTOMATIC)),
                TextFiles.read(data.resolve(HBA)));
    }

    /** The lines of a file with these settings. */
    static String lines(SortedMap<String, String> settings) {
        return settings.entrySet().stream().map(one -> one.getKey() + " = " + SharedSettings.quoted(one.getValue())
                + "\n")
                .collect(Collectors.joining());
    }

    void writeTo(Path data) throws IOException {
        TextFiles.update(data.resolve(HBA), hba);
        TextFiles.update(data.resolve(AUTOMATIC), automatic);
        TextFiles.update(data.resolve(SETTINGS), settings);
    }
}

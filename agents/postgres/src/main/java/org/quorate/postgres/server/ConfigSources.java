package org.quorate.postgres.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.config.postgres.SharedSettings;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.host.TextFiles;
import org.quorate.system.AtomicFile;

/**
 * Chooses between the administrator's files and their {@link ValidCopy}. The server reads the files themselves until a
 * mistake in them is in the way of the cluster, so that a reload and PostgreSQL's views work as usual.
 */
final class ConfigSources {
    static final String AUTOMATIC = "postgresql.auto.conf";
    /** Has the settings of cluster.conf. PostgreSQL's messages name this file. */
    static final String SHARED = "from-cluster.conf";

    private final Resource resource;
    /** Includes the administrator's main file, and then the settings of cluster.conf. */
    private final Path given;
    /** Includes either that or the copy. */
    private final Path chosen;
    /** Exists while the server reads it in the place of pg_hba.conf, which cannot change before a restart. */
    private final Path hbaCopy;

    /** What a start takes from the copy. They are tried in this order. */
    enum Choice {
        NOTHING(false, false, false),
        SETTINGS(true, false, false),
        HBA(false, true, false),
        BOTH(true, true, false),
        WITH_AUTOMATIC(true, false, true),
        ALL(true, true, true);

        private final boolean settings;
        private final boolean hba;
        private final boolean automatic;

        Choice(boolean settings, boolean hba, boolean automatic) {
            this.settings = settings;
            this.hba = hba;
            this.automatic = automatic;
        }

        boolean replacesAutomatic() {
            return automatic;
        }
    }

    ConfigSources(Resource resource) {
        this.resource = resource;
        given = resource.work().resolve("given.conf");
        chosen = resource.work().resolve("chosen.conf");
        hbaCopy = resource.work().resolve("pg_hba.conf");
    }

    Path given() {
        return given;
    }

    Path chosen() {
        return chosen;
    }

    Optional<Path> hbaCopy() {
        return Optional.of(hbaCopy).filter(Files::exists);
    }

    /** Where a {@code postgresql.auto.conf} with a mistake is kept for the administrator. */
    Path rejected() {
        return resource.data().resolve(AUTOMATIC + ".rejected");
    }

    /** Writes the settings of cluster.conf, and returns whether they have changed. */
    boolean share(List<String> settings) throws IOException {
        var file = resource.work().resolve(SHARED);
        String text = settings.stream().map(line -> line + "\n").collect(Collectors.joining());
        boolean changes = !text.equals(TextFiles.read(file));
        TextFiles.update(file, text);
        TextFiles.update(given, include(resource.config()) + include(file));
        if (!Files.exists(chosen)) {
            useSettings(false);
        }
        return changes;
    }

    static String include(Path file) {
        return "include " + SharedSettings.quoted(file.toString()) + "\n";
    }

    boolean usesCopiedSettings() {
        return TextFiles.read(chosen).contains(ValidCopy.SETTINGS);
    }

    void useSettings(boolean copied) throws IOException {
        TextFiles.update(chosen, include(copied ? resource.data().resolve(ValidCopy.SETTINGS) : given));
    }

    /** For a start. */
    void use(Choice choice) throws IOException {
        useSettings(choice.settings);
        Files.deleteIfExists(hbaCopy);
        if (choice.hba) {
            TextFiles.write(hbaCopy, ValidCopy.in(resource.data()).hba());
        }
        if (choice.automatic) {
            replaceAutomatic();
        }
    }

    /** PostgreSQL always reads this file, so the copy has to take its place. */
    void replaceAutomatic() throws IOException {
        var file = resource.data().resolve(AUTOMATIC);
        TextFiles.write(rejected(), TextFiles.read(file));
        TextFiles.write(file, ValidCopy.in(resource.data()).automatic());
    }

    /** Takes that back, if it has not helped. */
    void restoreAutomatic() throws IOException {
        if (Files.exists(rejected())) {
            AtomicFile.rename(rejected(), resource.data().resolve(AUTOMATIC));
        }
    }
}

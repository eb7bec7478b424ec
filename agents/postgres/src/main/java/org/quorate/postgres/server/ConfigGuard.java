package org.quorate.postgres.server;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.host.Programs;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.trial.ConfigTrial;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** Has changed files judged, keeps their {@link ValidCopy} up to date, and gives it to a server that would be stuck. */
final class ConfigGuard {
    /** The cause of a fault may lie outside the files, as a missing library does. */
    private static final Duration AGAIN = Duration.ofSeconds(10);

    private final Resource resource;
    private final Programs programs;
    private final ServerConfig config;
    private final ConfigSources sources;
    private final Sessions sessions;
    /** The files that {@link #fault} is about. */
    private Optional<Reading> judged = Optional.empty();
    private Moment judgedAt = Moment.START;
    private String fault = "";
    /** As of the last review. */
    private List<String> clientRules = List.of();
    /** Whether the running server needed the copy for its start, and still lacks a setting of the files. */
    private boolean startedOnCopy;

    private record Reading(FileSettings settings, String hba) {}

    ConfigGuard(Resource resource, Programs programs, ServerConfig config, Sessions sessions) {
        this.resource = resource;
        this.programs = programs;
        this.config = config;
        this.sessions = sessions;
        sources = config.sources();
    }

    void started(boolean onCopy) {
        startedOnCopy = onCopy;
        judged = Optional.empty();
    }

    /** What the administrator has to correct, as of the last review; else empty. */
    String fault() {
        if (!fault.isEmpty()) {
            return fault;
        }
        if (Files.exists(sources.rejected())) {
            return "ALTER SYSTEM's settings were put back to the last valid ones; read and delete "
                    + sources.rejected();
        }
        return startedOnCopy ? "the server could start only with its last valid settings; see "
                + resource.options().log() : "";
    }

    List<String> clientRules() {
        return clientRules;
    }

    /** For a check of a running server. Returns whether that must read its files again. */
    boolean review(int version, FileSettings settings) throws IOException {
        var reading = read(version, settings);
        var now = Clock.MONOTONIC.now();
        boolean copied = sources.usesCopiedSettings();
        if (!copied && judged.equals(Optional.of(reading)) && (fault.isEmpty() || now.isBefore(judgedAt.plus(AGAIN)))) {
            return false;
        }
        clientRules = HbaFile.clientRules(reading.hba());
        var copy = settings.copy(reading.hba());
        boolean restarts = copied || !settings.running().isEmpty();
        boolean known = !restarts && settings.mistake().isEmpty() && copy.equals(ValidCopy.in(resource.data()));
        fault = known ? "" : new ConfigTrial(resource, programs, version)
                .fault(sources.given(), Optional.empty(), restarts).orElse("");
        if (fault.isEmpty() && copied) {
            Log.write("the configuration files are valid again");
            sources.useSettings(false);
            return true;
        }
        // The verdict may be about a later edit.
        if (!known && !reading.equals(read(version, sessions.ask(Queries::files)))) {
            return false;
        }
        boolean reloads = false;
        if (fault.isEmpty()) {
            copy.writeTo(resource.data());
            startedOnCopy &= restarts;
            reloads = config.writeBase(settings.values(_ -> true)) | config.refreshHbaCopy(version, copy.hba());
        }
        judged = Optional.of(reading);
        judgedAt = now;
        return reloads;
    }

    private Reading read(int version, FileSettings settings) throws IOException {
        return new Reading(settings, HbaFile.standalone(config.hbaFile(version)));
    }

    /** Makes sure that the server can take up a reload. */
    void beforeReload(int version) throws IOException {
        if (!ValidCopy.isIn(resource.data()) || isReadable(version)) {
            return;
        }
        Log.write("the configuration files have a mistake, so the server gets the last valid settings");
        sources.useSettings(true);
        if (!isReadable(version)) {
            sources.replaceAutomatic();
            if (!isReadable(version)) {
                sources.restoreAutomatic();
            }
        }
    }

    /** The connection is quicker than a process. */
    private boolean isReadable(int version) {
        try {
            return sessions.ask(Queries::fileLines).stream().noneMatch(FileSettings.Line::blocksReload);
        } catch (IOException _) {
            return config.isReadable(version);
        }
    }
}

package org.quorate.rgmanager.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.system.AtomicFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stored identities of disks, as a file for the action {@code ready}, which ccsd calls too. Format 1 has a line for
 * each disk: its identity, a tab, and {@code TYPE:NAME}.
 */
public record DiskList(Path path) {
    private static final Logger LOG = LoggerFactory.getLogger(DiskList.class);
    private static final int MODE = 0600;

    /** The list beside the agents' records. */
    public static DiskList in(Path runFolder) {
        return new DiskList(runFolder.resolve("agents").resolve("disks"));
    }

    /** Replaces the list. No start depends on it, so a failure is only logged. */
    public void write(Map<String, String> identities) {
        String lines = identities.entrySet().stream().filter(one -> !one.getKey().contains("\n"))
                .map(one -> one.getValue() + "\t" + one.getKey() + "\n").collect(Collectors.joining());
        try {
            if (lines.isEmpty()) {
                Files.deleteIfExists(path);
                return;
            }
            Files.createDirectories(path.getParent());
            AtomicFile.write(path, ("format 1\n" + lines).getBytes(StandardCharsets.UTF_8), MODE);
        } catch (IOException full) {
            LOG.warn("cannot write {}: {}; quorate check may miss a wrong disk here", path, full.getMessage());
        }
    }
}

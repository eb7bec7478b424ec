package org.quorate.conga.ccs;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.node.ConfigFile;
import org.quorate.system.Paths;

/**
 * The file of {@code ccs -f}. It is written in place, because callers such as pcs read it through a descriptor that
 * they have kept. Only the node's own cluster.conf is replaced atomically: ccsd may read it at any moment.
 */
final class NamedFile {
    private NamedFile() {}

    static void write(Path file, ConfigText config, Paths paths) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isWritable(file)
                || Files.exists(paths.clusterConf()) && Files.isSameFile(file, paths.clusterConf())) {
            ConfigFile.write(file, config);
            return;
        }
        byte[] bytes = config.bytes();
        try (var open = new RandomAccessFile(file.toAbsolutePath().toFile(), "rw")) {
            // Growing it by spaces first finds a full disk while the old content is still valid.
            open.seek(open.length());
            open.writeBytes(" ".repeat((int) Math.max(0, bytes.length - open.length())));
            open.seek(0);
            open.write(bytes);
            open.setLength(bytes.length);
            open.getFD().sync();
        } catch (IOException failed) {
            throw new IOException("cannot write " + file + ": " + failed.getMessage(), failed);
        }
    }
}

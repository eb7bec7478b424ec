package org.quorate.daemon;

import java.io.IOException;
import java.util.function.Consumer;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.system.Paths;

/**
 * The cluster.conf that a program works with: ccsd's, or the file if ccsd does not answer. Fencing and recovery must
 * not depend on ccsd being up.
 *
 * @param program the caller's name, for ccsd
 * @param log     gets one line when the file is used; not a logger, so that commands need not load one
 */
public record ConfigInForce(Paths paths, String program, Consumer<String> log) {
    /**
     * A reader of the bytes of cluster.conf.
     *
     * @param <T> its result
     */
    @FunctionalInterface
    public interface Parser<T> {
        /**
         * Parses a document.
         *
         * @param source what messages call the document
         * @throws IOException to reject it; if it came from ccsd, the file is tried next
         */
        T parse(byte[] document, String source) throws IOException;
    }

    /**
     * The configuration, checked as for the start of a daemon.
     *
     * @throws IOException if neither source has a usable one
     */
    public ClusterConfig read() throws IOException {
        return read((document, source) -> ClusterConfig.read(document).toStart().orRefuse(source));
    }

    /** Like {@link #read()}, with the caller's own parser. */
    public <T> T read(Parser<T> parser) throws IOException {
        try (var ccsd = CcsClient.connect(paths, program)) {
            return parser.parse(ccsd.document().document(), "cluster.conf");
        } catch (IOException failed) {
            log.accept("ccsd does not answer (" + failed.getMessage() + "), reading " + paths.clusterConf());
        }
        return parser.parse(ClusterFile.bytes(paths.clusterConf()), paths.clusterConf().toString());
    }

    /** The bytes, unchecked. */
    public byte[] document() throws IOException {
        return read((document, _) -> document);
    }
}

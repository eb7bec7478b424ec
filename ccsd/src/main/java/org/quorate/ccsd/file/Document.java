package org.quorate.ccsd.file;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.agents.EssentialFindings;
import org.quorate.ccsd.core.Candidate;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterReading;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.XmlDeclaration;
import org.quorate.essential.EssentialsLookup;
import org.quorate.protocol.ccs.Change;

/**
 * A cluster.conf that was found usable.
 *
 * @param bytes     as they came, but with the XML declaration first
 * @param config    what they say
 * @param candidate what must be known to decide about it
 */
public record Document(byte[] bytes, ClusterConfig config, Candidate candidate) {
    /** A file that cannot be used; the message has every fault of it, a line each. */
    public static final class UnusableException extends Exception {
        private static final long serialVersionUID = 1L;

        UnusableException(String faults) {
            super(faults);
        }
    }

    /**
     * Reads the bytes of a file.
     *
     * @param name what it is called in complaints
     * @throws UnusableException when no cluster could run with it
     */
    public static Document of(byte[] bytes, String name) throws UnusableException {
        ClusterReading reading = ClusterConfig.read(bytes).toStart();
        if (reading.config().isEmpty()) {
            throw new UnusableException(reading.errors().stream()
                    .map(problem -> problem.line(name))
                    .collect(Collectors.joining("\n")));
        }
        var config = reading.config().get();
        return new Document(XmlDeclaration.movedToStart(bytes), config,
                new Candidate(config.name(), config.version(), digest(bytes)));
    }

    /**
     * Reads an update by the rules of {@code ccs_config_validate}. An active file may break some of them.
     *
     * @throws UnusableException if it has an error
     */
    public static Document proposed(byte[] bytes, String name) throws UnusableException {
        refuse(errors(bytes), name);
        return of(bytes, name);
    }

    /** Refuses this document if the validator finds an error in it that the earlier one did not have. */
    public void requireNoErrorsBeyond(Document earlier, String name) throws UnusableException {
        refuse(Problem.added(errors(earlier.bytes), errors(bytes)), name);
    }

    /** Refuses this document if it brings a resource that names what a node lives on. */
    public void requireNoNewEssential(Document active, EssentialsLookup survey, String name) throws UnusableException {
        refuse(EssentialFindings.problems(config.root(), () -> Optional.of(active.config.root()), survey).stream()
                .filter(Problem::isError).toList(), name);
    }

    private static List<Problem> errors(byte[] bytes) {
        return ClusterValidation.of(ClusterFile.parse(bytes)).problems().stream().filter(Problem::isError).toList();
    }

    private static void refuse(List<Problem> errors, String name) throws UnusableException {
        if (!errors.isEmpty()) {
            throw new UnusableException(errors.stream().map(one -> one.line(name)).collect(Collectors.joining("\n")));
        }
    }

    /** How it comes into force. */
    public Change change(long atMillis, String node, String by, String how) {
        return new Change(candidate.version(), candidate.digest(), bytes.length, atMillis, node, by, how);
    }

    /** SHA-256, in hexadecimal, of the document that these bytes become. */
    static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(XmlDeclaration.movedToStart(bytes)));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("this Java has no SHA-256", missing);
        }
    }
}

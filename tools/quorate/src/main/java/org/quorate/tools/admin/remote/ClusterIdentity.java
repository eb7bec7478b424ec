package org.quorate.tools.admin.remote;

import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Problem;
import org.quorate.system.Paths;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.ClusterKeyException;
import org.quorate.wire.peer.KeyFiles;

/**
 * The cluster that a command means. Machines are reused, so a node's name in cluster.conf does not prove that the
 * machine still belongs to it.
 *
 * @param keys the digests of its key, or of both while the key is being changed; none if this machine has no key
 */
record ClusterIdentity(String name, List<String> keys) {
    /** Prints what {@link #mismatch} needs. The key itself stays on its machine. */
    static final String PROBE = """
            cd /etc/cluster 2>/dev/null || exit 0
            [ ! -e authkey ] || { key=$(sha256sum < authkey) && echo "key ${key%% *}"; } || exit
            [ ! -e cluster.conf ] || { conf=$(base64 -w 0 cluster.conf) && echo "conf $conf"; }
            """;

    /** The cluster of this machine's files; empty if they name none. */
    static Optional<ClusterIdentity> of(Paths paths) {
        return Optional.of(paths.clusterConf()).filter(Files::isReadable).flatMap(file -> ClusterFile.read(file).root())
                .flatMap(root -> root.attribute("name")).map(name -> new ClusterIdentity(name, keysOf(paths)));
    }

    private static List<String> keysOf(Paths paths) {
        try {
            return new KeyFiles(paths.authKey()).read().all().stream().map(ClusterIdentity::digest).toList();
        } catch (ClusterKeyException none) {
            return List.of();
        }
    }

    private static String digest(ClusterKey key) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key.bytes()));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("this Java has no SHA-256", missing);
        }
    }

    /** Why the machine with this output of {@link #PROBE} is not the cluster's. One without any files is nobody's. */
    Optional<String> mismatch(String probed) {
        var key = value(probed, "key ");
        var file = value(probed, "conf ").map(Base64.getDecoder()::decode);
        var root = file.flatMap(bytes -> ClusterFile.parse(bytes).root());
        var other = root.flatMap(one -> one.attribute("name"));
        if (other.isPresent() && !other.get().equals(name)) {
            return Optional.of("it belongs to the cluster " + Problem.quoted(other.get()) + ", not to "
                    + Problem.quoted(name));
        }
        boolean usesKey = root.map(one -> ClusterConfig.despiteErrors(one).totem().secauth()).orElse(true);
        if (usesKey && key.isPresent() && !keys.contains(key.get())) {
            return Optional.of("its key is not that of this machine, so it may belong to another cluster; if it does"
                    + " not, copy /etc/cluster/authkey from a member");
        }
        return Optional.of("it has no key, and its cluster.conf names no cluster; correct or remove that file")
                .filter(_ -> key.isEmpty() && file.isPresent() && other.isEmpty());
    }

    private static Optional<String> value(String probed, String label) {
        return probed.lines().filter(line -> line.startsWith(label)).map(line -> line.substring(label.length()))
                .findFirst();
    }
}

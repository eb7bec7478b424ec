package org.quorate.postgres.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.postgres.host.Resource;
import org.quorate.system.AtomicFile;

/** The cluster's lines in {@code pg_hba.conf}. A file in which only the administrator names the role gets none. */
final class HbaFile {
    private static final String TAG = " # written by the cluster";
    private static final String ADMITS = " replication,postgres " + Resource.ROLE + " ";
    private static final String METHOD = " scram-sha-256";

    private HbaFile() {}

    /** Admits the role from these sources, and returns whether that has changed the file. */
    static boolean update(Path file, List<String> sources, boolean tls) throws IOException {
        var lines = Files.readAllLines(file, ISO_8859_1);
        var wanted = admitting(lines, sources, tls);
        if (wanted.equals(lines)) {
            return false;
        }
        var real = file.toRealPath();
        if (!Files.isWritable(real.getParent())) {
            throw new IOException("the server's user cannot write to " + real.getParent());
        }
        AtomicFile.write(real, wanted.stream().map(line -> line + "\n").collect(Collectors.joining())
                .getBytes(ISO_8859_1), (int) Files.getAttribute(file, "unix:mode") & 0777);
        return true;
    }

    static List<String> admitting(List<String> lines, List<String> sources, boolean tls) {
        var first = lines.stream().filter(HbaFile::isOurs).findFirst();
        var result = new ArrayList<>(lines.stream().filter(line -> !isOurs(line)).toList());
        boolean named = result.stream().anyMatch(line -> line.split("#", -1)[0].contains(Resource.ROLE));
        if (named && first.isEmpty()) {
            return lines;
        }
        var ours = new ArrayList<String>();
        sources.forEach(source -> ours.add((tls ? "hostssl" : "host") + ADMITS + source + METHOD + TAG));
        if (!named) {
            // A later line for all users would admit the role, which can read every file of the database.
            ours.add("host replication,all " + Resource.ROLE + " all reject" + TAG);
        }
        result.addAll(first.map(lines::indexOf).orElse(0), ours);
        return result;
    }

    /** Releases before 0.5.0 wrote one line without the tag. */
    private static boolean isOurs(String line) {
        return line.endsWith(TAG) || line.equals("host" + ADMITS + "all" + METHOD)
                || line.equals("hostssl" + ADMITS + "all" + METHOD);
    }
}

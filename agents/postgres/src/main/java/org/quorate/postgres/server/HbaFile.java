package org.quorate.postgres.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.host.TextFiles;
import org.quorate.system.AtomicFile;

/** The cluster's lines in {@code pg_hba.conf}. A file in which only the administrator names the role gets none. */
final class HbaFile {
    private static final String TAG = " # written by the cluster";
    private static final String ADMITS = " replication,postgres " + Resource.ROLE + " ";
    private static final String METHOD = " scram-sha-256";

    private static final String RULE_TAG = " # from cluster.conf";
    private static final Pattern INCLUDE =
            Pattern.compile("\\s*include(_if_exists|_dir)?\\s+(?:\"([^\"]+)\"|([^\\s\"#]+))\\s*(#.*)?");
    private static final Pattern FOR_CLIENTS =
            Pattern.compile("host\\w* (?!replication |\\S+ \"?" + Resource.ROLE + "\"? ).*");
    private static final Pattern MEANT_TO_DIFFER = Pattern.compile("#\\s*local\\s*$");
    /** As deep as PostgreSQL follows includes. */
    private static final int DEEPEST = 10;

    private HbaFile() {}

    /** The rules with those of the included files, and with full paths to lists of names, so that they can be moved. */
    static String standalone(Path file) throws IOException {
        return standalone(file, List.of());
    }

    private static String standalone(Path file, List<Path> above) throws IOException {
        var text = new StringBuilder();
        var path = Stream.concat(above.stream(), Stream.of(file.normalize())).toList();
        for (String line : TextFiles.read(file).lines().toList()) {
            var include = INCLUDE.matcher(line);
            if (!include.matches() || above.size() >= DEEPEST || above.contains(file.normalize())) {
                text.append(line.replaceAll("(?<=[\\s,]@)(?!/)(?=([^\"]*+\"[^\"]*+\")*+[^\"]*+$)",
                        Matcher.quoteReplacement(file.getParent() + "/"))).append('\n');
                continue;
            }
            text.append("# ").append(line).append('\n');
            var target = file.resolveSibling(include.group(include.group(2) == null ? 3 : 2));
            for (var part : !"_dir".equals(include.group(1)) ? List.of(target) : TextFiles.names(target).stream()
                    .filter(name -> name.matches("[^.].*\\.conf")).sorted().map(target::resolve).toList()) {
                text.append(standalone(part, path));
            }
        }
        return text.toString();
    }

    /**
     * Admits the role from these sources, replaces the rules if given, and returns whether that has changed the file.
     */
    static boolean update(Path file, List<String> sources, boolean tls, Optional<List<String>> rules)
            throws IOException {
        var lines = Files.readAllLines(file, ISO_8859_1);
        var admitting = admitting(lines, sources, tls);
        var wanted = rules.map(all -> withRules(admitting,
                all.stream().map(rule -> new String(rule.getBytes(UTF_8), ISO_8859_1)).toList())).orElse(admitting);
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
        boolean named = result.stream().anyMatch(HbaFile::namesRole);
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

    /** The rules of cluster.conf follow the lines for the role, which no rule for all users may precede. */
    static List<String> withRules(List<String> lines, List<String> rules) {
        var result = new ArrayList<>(lines.stream().filter(line -> !line.endsWith(RULE_TAG)).toList());
        int place = result.stream().map(HbaFile::namesRole).toList().lastIndexOf(true) + 1;
        result.addAll(place, rules.stream().map(rule -> rule + RULE_TAG).toList());
        return result;
    }

    /** The administrator's rules for clients on the network, without comments and layout. */
    static List<String> clientRules(String text) {
        return text.replaceAll("\\\\\\R", "").lines()
                .filter(line -> !line.endsWith(RULE_TAG) && !MEANT_TO_DIFFER.matcher(line).find())
                .map(line -> line.split("#", -1)[0].strip().replaceAll("\\s+", " "))
                .filter(FOR_CLIENTS.asMatchPredicate()).distinct().toList();
    }

    private static boolean namesRole(String line) {
        return line.split("#", -1)[0].contains(Resource.ROLE);
    }

    /** Releases before 0.5.0 wrote one line without the tag. */
    private static boolean isOurs(String line) {
        return line.endsWith(TAG) || line.equals("host" + ADMITS + "all" + METHOD)
                || line.equals("hostssl" + ADMITS + "all" + METHOD);
    }
}

package org.quorate.postgres.server;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.config.postgres.SharedSettings;
import org.quorate.postgres.data.DataDirectory;
import org.quorate.postgres.host.Programs;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.host.TextFiles;
import org.quorate.postgres.trial.ConfigTrial;

/**
 * Tries the settings and rules of a cluster.conf that is not in force. Its resource has a scratch directory for work.
 */
public record DraftTrial(Resource resource, SharedSettings draft) {
    /** The lines of the agent's action {@code ready}. A node without a database has nothing to try them with. */
    public List<String> findings() throws IOException, SQLException {
        var programs = new Programs(resource);
        int version = new DataDirectory(resource, programs).version();
        var names = draft.settings().stream().map(SharedSettings::nameOf).toList();
        var reserved = names.stream().filter(ServerConfig::isReserved).findFirst();
        if (reserved.isPresent()) {
            return List.of("lacks use for " + reserved.get()
                    + " in cluster.conf; the cluster sets it, or each node does");
        } else if (locksOut(draft.rules(), resource.user())) {
            return List.of("lacks rule that lets the cluster log in; put 'local all " + resource.user()
                    + " peer' before the other local rules");
        } else if (version == 0) {
            return List.of();
        }
        var config = new ServerConfig(resource, programs);
        config.sources().share(draft.settings());
        var rules = resource.work().resolve("hba-" + ConfigSources.SHARED);
        // A file without any rule is invalid.
        TextFiles.write(rules, String.join("\n", draft.rules()) + "\nlocal all all reject\n");
        var fault = new ConfigTrial(resource, programs, version).fault(config.sources().given(), Optional.of(rules),
                true);
        if (fault.isPresent()) {
            return List.of("lacks valid configuration with this change; " + programs.of(version, "postgres")
                    + " says: " + withoutScratchFiles(fault.get().replace(resource.work() + "/", "")));
        }
        var server = Postmaster.of(resource.data()).filter(one -> one.status().equals("ready"));
        if (server.isEmpty()) {
            return List.of();
        }
        try (var sql = new Sql(server.get(), resource.user(), Duration.ofSeconds(5))) {
            return effects(new Queries(sql, version), config, names);
        }
    }

    /** The administrator has never seen the files in which the draft is tried. */
    private static String withoutScratchFiles(String fault) {
        return fault.replaceAll("( in|;( line \\d+ of)? configuration) file \"(hba-)?"
                + Pattern.quote(ConfigSources.SHARED) + "\"( line \\d+| contains errors)?", "");
    }

    /** Whether the first of these rules that is about the supervisor's own login asks for more than its user. */
    private static boolean locksOut(List<String> rules, String user) {
        return rules.stream().map(rule -> rule.replace("\"", "").replaceAll(",\\s+", ",").split("\\s+"))
                .filter(words -> words.length > 3 && words[0].equals("local")
                        && names(words[1], "all", "postgres", "sameuser", "samerole") && names(words[2], "all", user))
                .findFirst().filter(words -> !names(words[3], "peer", "ident", "trust")).isPresent();
    }

    private static boolean names(String list, String... any) {
        return Stream.of(list.split(",")).anyMatch(List.of(any)::contains);
    }

    private static List<String> effects(Queries server, ServerConfig config, List<String> names)
            throws IOException, SQLException {
        var files = server.files();
        var touched = new TreeSet<>(names);
        touched.addAll(files.values(line -> line.file().endsWith(ConfigSources.SHARED)).keySet());
        var running = server.startSettings();
        touched.retainAll(running.keySet());
        var lines = new ArrayList<String>();
        for (String name : touched) {
            if (!valueOf(name, config, server.version()).equals(Optional.of(running.get(name)))) {
                lines.add("restart " + name);
            }
        }
        files.values(FileSettings.Line::isAutomatic).keySet().stream().filter(names::contains).forEach(name ->
                lines.add("note ALTER SYSTEM overrides " + name + "; run ALTER SYSTEM RESET " + name + " there"));
        return lines;
    }

    /** Empty for a setting of an extension that no file has any more. */
    private static Optional<String> valueOf(String name, ServerConfig config, int version) {
        try {
            return Optional.of(config.read(version, List.of(name)).get(name));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}

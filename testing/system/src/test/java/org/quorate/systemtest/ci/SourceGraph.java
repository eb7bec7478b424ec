package org.quorate.systemtest.ci;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.systemtest.kit.Modules;

/**
 * The dependencies between the files of the repository, read from the sources. A class uses the classes that it names.
 * A system test also uses the programs and the pages of the manual that its strings name; other tests have no
 * installed programs. Paths are relative to the repository.
 */
final class SourceGraph {
    private static final Pattern COMMENT = Pattern.compile("(?m)^ *(?:/?\\*|//).*");
    private static final Pattern FULL_NAME = Pattern.compile("org\\.quorate\\.[a-z0-9.]*[A-Z]\\w*");
    private static final Pattern SIMPLE_NAME = Pattern.compile("\\b[A-Z]\\w*");
    private static final Pattern STRING = Pattern.compile("(?s)\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"");
    private static final Pattern WORD = Pattern.compile("<?[\\w-]+(?:\\.md)?");
    /** The elements of cluster.conf that make a node start a further program. */
    private static final Map<String, String> STARTED_BY = Map.of("<quorumd", "qdiskd", "<postgres",
            "postgres-supervisor");

    private final Path home;
    private final Map<String, String> byClassName = new HashMap<>();
    private final Map<String, Set<String>> byWord = new HashMap<>();
    private final Map<String, Set<String>> uses = new HashMap<>();

    SourceGraph(Path home) throws IOException {
        this.home = home;
        Modules.folders(home, "src").stream().flatMap(this::filesIn).filter(file -> file.endsWith(".java"))
                .forEach(file -> byClassName.put(className(file), file));
        filesIn(home.resolve("docs")).filter(file -> file.endsWith(".md") && !file.endsWith("README.md"))
                .forEach(page -> byWord.computeIfAbsent(page.replaceFirst(".*/", ""), _ -> new HashSet<>()).add(page));
        Files.readAllLines(home.resolve("dist/src/main/tree/usr/lib/quorate/programs")).stream()
                .filter(line -> !line.startsWith("#")).map(line -> line.split(" +"))
                .forEach(row -> byWord.put(row[0], Set.of(byClassName.get(row[3]))));
        STARTED_BY.forEach((element, program) -> byWord.put(element, byWord.get(program)));
    }

    /** All files that these sources use, directly or through others, each with a file that uses it. */
    Map<String, String> reachedFrom(Collection<String> sources) {
        var reached = new HashMap<String, String>();
        sources.forEach(source -> reached.put(source, source));
        for (var open = new ArrayDeque<>(sources); !open.isEmpty();) {
            String user = open.remove();
            for (String used : uses.computeIfAbsent(user, this::usedBy)) {
                if (reached.putIfAbsent(used, user) == null) {
                    open.add(used);
                }
            }
        }
        return reached;
    }

    private Set<String> usedBy(String file) {
        if (!file.endsWith(".java")) {
            return Set.of();
        }
        String code = COMMENT.matcher(read(file)).replaceAll("");
        String ownPackage = className(file).replaceFirst("[^.]*$", "");
        var classes = Stream.concat(all(FULL_NAME, code), all(SIMPLE_NAME, code).map(name -> ownPackage + name))
                .map(byClassName::get).filter(Objects::nonNull).filter(used -> isTest(file) || !isTest(used));
        Stream<String> named = !file.startsWith("testing/system/") ? Stream.empty()
                : all(STRING, code).flatMap(text -> all(WORD, text))
                        .flatMap(word -> byWord.getOrDefault(word, Set.of()).stream());
        return Stream.concat(classes, named).collect(Collectors.toSet());
    }

    static boolean isTest(String file) {
        return file.contains("/src/test/java/");
    }

    private static String className(String file) {
        return file.replaceFirst(".*/src/\\w+/java/", "").replaceFirst("\\.java$", "").replace('/', '.');
    }

    private static Stream<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).distinct();
    }

    private Stream<String> filesIn(Path folder) {
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
            List<String> found = files.map(file -> home.relativize(file).toString()).toList();
            return found.stream();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private String read(String file) {
        try {
            return Files.readString(home.resolve(file));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}

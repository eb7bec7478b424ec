package org.quorate.systemtest.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.systemtest.kit.Modules;

/**
 * A test method with its tags. They are read from the sources, since the tests of other modules are not on the class
 * path.
 *
 * @param source the class that runs it, relative to the repository
 * @param name   {@code TYPE#METHOD}, with the type that declares it
 */
record DeclaredCase(String source, String name, Set<String> tags) {
    private static final Pattern HEADER = Pattern.compile("(?m)^(?:\\w+ )*(?:class|interface) (\\w+)[^{]*\\{");
    private static final Pattern SUPERTYPES =
            Pattern.compile("(?m)(?:^(?:\\w+ )*|@Nested[^{]*)(?:class|interface) \\w+([^{]*)\\{");
    private static final Pattern METHOD = Pattern.compile("(?ms)((?:^ +@Tag\\S+\\n)*"
            + "^ +@(?:Test|ParameterizedTest|RepeatedTest|TestFactory)\\b.*?)(?:void|<Dynamic\\w+>) (\\w+)\\(");
    private static final Pattern TAG = Pattern.compile("@Tag\\(\"([^\"]+)\"\\)");

    static List<DeclaredCase> all(Path home) throws IOException {
        var cases = new ArrayList<DeclaredCase>();
        for (Path tests : Modules.folders(home, "src/test/java")) {
            try (var files = Files.walk(tests)) {
                for (Path file : files.filter(one -> one.toString().endsWith("Test.java")).toList()) {
                    cases.addAll(of(home, file));
                }
            }
        }
        return cases;
    }

    private static List<DeclaredCase> of(Path home, Path file) throws IOException {
        List<Type> types = withSupertypes(file);
        var cases = new ArrayList<DeclaredCase>();
        for (Type type : types) {
            METHOD.matcher(type.body()).results().forEach(method -> {
                var tags = new TreeSet<>(tagsIn(method.group(1)));
                types.forEach(one -> tags.addAll(one.tags()));
                String name = type.name() + "#" + method.group(2);
                cases.add(new DeclaredCase(home.relativize(file).toString(), name, tags));
            });
        }
        return cases;
    }

    /** Finds the supertypes in the same package, also those of nested tests. */
    private static List<Type> withSupertypes(Path file) throws IOException {
        String text = Files.exists(file) ? Files.readString(file) : "";
        var header = HEADER.matcher(text);
        var types = new ArrayList<Type>();
        if (header.find()) {
            var tags = tagsIn(text.substring(0, header.start()));
            types.add(new Type(header.group(1), tags, text.substring(header.end())));
            for (String word : SUPERTYPES.matcher(text).results()
                    .flatMap(list -> Stream.of(list.group(1).split("[\\s,]+"))).toList()) {
                types.addAll(withSupertypes(file.resolveSibling(word + ".java")));
            }
        }
        return types;
    }

    private static List<String> tagsIn(String text) {
        return TAG.matcher(text).results().map(tag -> tag.group(1)).toList();
    }

    private record Type(String name, List<String> tags, String body) {}
}

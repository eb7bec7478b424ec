package org.quorate.systemtest.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A compiled version of a Java library.
 *
 * @param dependencies the other jars that it needs
 */
record Library(Path jar, List<Path> dependencies) {
    /** Compiles a source tree into an empty folder. */
    static Library compile(Path sources, List<Path> dependencies, Path folder) throws IOException {
        Path classes = Files.createDirectories(folder.resolve("classes"));
        var arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "-d", classes.toString(),
                "-sourcepath", sources.toString(), "-cp", Stream.concat(Stream.of(classes), dependencies.stream())
                        .map(Path::toString).collect(Collectors.joining(File.pathSeparator))));
        try (var files = Files.walk(sources)) {
            files.map(Path::toString).filter(name -> name.endsWith(".java")).forEach(arguments::add);
        }
        run("javac", arguments);
        Path jar = folder.resolve("library.jar");
        run("jar", List.of("--create", "--file", jar.toString(), "-C", classes.toString(), "."));
        return new Library(jar, dependencies);
    }

    /** All jars of an installed tree. */
    static List<Path> jarsOf(Path tree) throws IOException {
        try (var files = Files.walk(tree)) {
            return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
        }
    }

    private static void run(String tool, List<String> arguments) {
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        int status = ToolProvider.findFirst(tool).orElseThrow().run(writer, writer, arguments.toArray(String[]::new));
        assertThat(status).as("%s: %s", tool, output).isZero();
    }

    /** A loader that sees this version, and not the one that the tests run with. */
    URLClassLoader loader() throws IOException {
        return new URLClassLoader(urls(), ClassLoader.getPlatformClassLoader());
    }

    URL[] urls() throws IOException {
        var urls = new ArrayList<>(List.of(jar.toUri().toURL()));
        for (Path dependency : dependencies) {
            urls.add(dependency.toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }
}

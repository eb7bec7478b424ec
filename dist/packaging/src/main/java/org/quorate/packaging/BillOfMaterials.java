package org.quorate.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.cyclonedx.Version;
import org.cyclonedx.exception.GeneratorException;
import org.cyclonedx.generators.BomGeneratorFactory;
import org.cyclonedx.model.Bom;
import org.cyclonedx.model.Component;
import org.cyclonedx.model.LicenseChoice;
import org.cyclonedx.model.Metadata;
import org.cyclonedx.model.license.Expression;
import org.cyclonedx.util.BomUtils;

/**
 * The CycloneDX list of what the packages bundle. It is made from the staged files, not from the poms, so that it has
 * the Java runtime and the checksums of the jars as they are installed.
 */
final class BillOfMaterials {
    /** A line of Maven's {@code dependency:list}: group, artifact, an optional classifier, and version. */
    private static final Pattern DEPENDENCY =
            Pattern.compile("([\\w.-]+):([\\w.-]+):jar:(?:([\\w-]+):)?(\\d[\\w.-]*):");
    private static final List<String> LIBRARY_DIRECTORIES =
            List.of("all/usr/lib/quorate", "all/usr/lib/quorate-arbiter");

    private final Release release;
    private final Path licences;
    private final Bom bom = new Bom();
    private final Map<String, Component> byJarName = new TreeMap<>();

    /**
     * An empty list.
     *
     * @param dependencies the output of Maven's {@code dependency:list}
     * @param licences     the table of {@link Library}
     */
    BillOfMaterials(Release release, String dependencies, Path licences) {
        this.release = release;
        this.licences = licences;
        DEPENDENCY.matcher(dependencies).results().forEach(found -> {
            String classifier = found.group(3);
            // The modules of common and of tools are installed as one jar each.
            String name = found.group(2).replaceFirst("^(quorate-(?:common|tools))-.*", "$1");
            var library = component(Component.Type.LIBRARY, name, found.group(4));
            library.setGroup(found.group(1));
            library.setPurl("pkg:maven/" + found.group(1) + "/" + name + "@" + found.group(4)
                    + (classifier == null ? "" : "?classifier=" + classifier));
            byJarName.put(name + (classifier == null ? "" : "-" + classifier) + ".jar", library);
        });
    }

    /** Adds the jars and the Java runtime of a staged package; fails for a jar that Maven does not know. */
    void add(Recipe recipe, Path stage) throws IOException {
        for (String directory : LIBRARY_DIRECTORIES) {
            addDirectory(recipe, stage.resolve(directory));
        }
    }

    private void addDirectory(Recipe recipe, Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (var files = Files.list(directory)) {
            for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
                // That one is only a class path.
                if (!jar.endsWith("quorate-commands.jar")) {
                    addJar(jar);
                }
            }
        }
        if (Files.isDirectory(directory.resolve("runtime"))) {
            var runtime = new Properties();
            try (var reader = Files.newBufferedReader(directory.resolve("runtime/release"))) {
                runtime.load(reader);
            }
            var java = component(Component.Type.PLATFORM, "openjdk",
                    runtime.getProperty("JAVA_VERSION").replace("\"", ""));
            java.setLicenses(licence(recipe.text("license")));
            bom.addComponent(java);
        }
    }

    String json() throws IOException {
        var metadata = new Metadata();
        metadata.setTimestamp(Date.from(release.time()));
        metadata.setComponent(component(Component.Type.APPLICATION, "quorate", release.version()));
        bom.setMetadata(metadata);
        try {
            return BomGeneratorFactory.createJson(Version.VERSION_16, bom).toJsonString();
        } catch (GeneratorException invalid) {
            throw new IOException("cannot write the bill of materials: " + invalid.getMessage(), invalid);
        }
    }

    private void addJar(Path jar) throws IOException {
        String name = jar.getFileName().toString();
        Component library = byJarName.get(name);
        if (library == null) {
            throw new IOException(name + " is in a package, but is no dependency of the module packaging");
        }
        library.setHashes(BomUtils.calculateHashes(jar.toFile(), Version.VERSION_16).stream()
                .filter(hash -> List.of("SHA-1", "SHA-256").contains(hash.getAlgorithm())).toList());
        library.setLicenses(licence(Library.of(licences, name).licence()));
        bom.addComponent(library);
    }

    private static Component component(Component.Type type, String name, String version) {
        var component = new Component();
        component.setType(type);
        component.setName(name);
        component.setVersion(version);
        return component;
    }

    private static LicenseChoice licence(String expression) {
        var choice = new LicenseChoice();
        choice.addExpression(new Expression(expression));
        return choice;
    }
}

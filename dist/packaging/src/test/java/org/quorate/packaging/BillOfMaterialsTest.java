package org.quorate.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.cyclonedx.Version;
import org.cyclonedx.model.Component;
import org.cyclonedx.model.Hash;
import org.cyclonedx.parsers.JsonParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BillOfMaterialsTest {
    private static final Path PACKAGES = Path.of("src/main/packages");
    private static final Release RELEASE = new Release("1.0.0-1", Instant.EPOCH, "nobody");
    private static final String DEPENDENCIES = """
            The following files have been resolved:
               org.jgroups:jgroups:jar:5.5.7.Final:runtime -- module org.jgroups [auto]
               io.netty:netty-native:jar:linux-x86_64:4.2.1.Final:runtime
               org.slf4j:slf4j-api:jar:2.0.1:runtime
            """;

    @TempDir
    private Path stage;

    @Test
    void listsTheStagedJarsAndTheRuntimeInValidCycloneDx() throws Exception {
        stage("jgroups.jar", "abc");
        stage("netty-native-linux-x86_64.jar", "");
        stage("runtime/release", "JAVA_VERSION=\"25.0.3\"\n");

        byte[] json = json().getBytes(UTF_8);

        assertThat(new JsonParser().validate(json, Version.VERSION_16)).isEmpty();
        var components = new JsonParser().parse(json).getComponents();
        assertThat(components).extracting(Component::getVersion, Component::getPurl,
                one -> one.getLicenses().getItems().getFirst().getExpression().getValue()).containsExactly(
                tuple("5.5.7.Final", "pkg:maven/org.jgroups/jgroups@5.5.7.Final", "Apache-2.0"),
                tuple("4.2.1.Final", "pkg:maven/io.netty/netty-native@4.2.1.Final?classifier=linux-x86_64",
                        "Apache-2.0"),
                tuple("25.0.3", null, "GPL-2.0-only WITH Classpath-exception-2.0"));
        assertThat(components.getFirst().getHashes()).map(Hash::getValue)
                .contains("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    }

    @Test
    void refusesAJarOfUnknownOrigin() throws IOException {
        stage("jackson-stray.jar", "");

        assertThatThrownBy(this::json).hasMessageStartingWith("jackson-stray.jar is in a package, but");
    }

    private String json() throws IOException {
        var materials = new BillOfMaterials(RELEASE, DEPENDENCIES, PACKAGES.resolve("libraries"));
        materials.add(Recipe.read(PACKAGES.resolve("quorate-runtime"), RELEASE), stage);
        return materials.json();
    }

    private void stage(String name, String content) throws IOException {
        Path file = stage.resolve("all/usr/lib/quorate").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }
}

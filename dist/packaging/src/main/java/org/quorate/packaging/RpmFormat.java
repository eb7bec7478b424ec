package org.quorate.packaging;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.eclipse.packager.rpm.FileFlags;
import org.eclipse.packager.rpm.RpmTag;
import org.eclipse.packager.rpm.RpmVersion;
import org.eclipse.packager.rpm.build.BuilderOptions;
import org.eclipse.packager.rpm.build.DigestAlgorithm;
import org.eclipse.packager.rpm.build.RpmBuilder;
import org.eclipse.packager.rpm.build.SimpleFileInformationCustomizer;
import org.eclipse.packager.rpm.deps.RpmDependencyFlags;
import org.eclipse.packager.rpm.header.Header;

/**
 * An RPM package for RHEL 9 and later, and for SUSE.
 *
 * <p>{@code /etc/init.d} is the only name that reaches the init scripts on both: RHEL links it to {@code rc.d/init.d},
 * and SUSE links {@code /etc/rc.d} to it. The package requires that path and does not own it, so rpm installs the
 * system's link or directory first.
 */
record RpmFormat(Recipe recipe, Payload payload) {
    // rpm's TRANSFILETRIGGER tags, which the library does not know.
    private static final int TRIGGER_SCRIPTS = 5076;
    private static final int TRIGGER_INTERPRETERS = 5077;
    private static final int TRIGGER_PATHS = 5079;
    private static final int TRIGGER_INDEXES = 5080;
    private static final int TRIGGER_VERSIONS = 5081;
    private static final int TRIGGER_EVENTS = 5082;
    private static final int TRIGGER_PRIORITIES = 5085;
    private static final int DEFAULT_PRIORITY = 1_000_000;

    void write(Path directory) throws IOException {
        String version = recipe.release().version();
        String architecture = payload.architecture().rpm();
        Path file = directory.resolve(recipe.name() + "-" + version + "." + architecture + ".rpm");
        var options = new BuilderOptions();
        options.setFileDigestAlgorithm(DigestAlgorithm.SHA256);
        // The library's level, 9, takes twice as long and saves half a percent.
        options.setPayloadFlags("6");
        try (var rpm = new RpmBuilder(recipe.name(), RpmVersion.valueOf(version), architecture, file, options)) {
            describe(rpm.getInformation());
            addRelations(rpm);
            addFiles(rpm);
            if (recipe.hasScripts()) {
                rpm.setPreInstallationScript(recipe.script("rpm", "pre"));
                rpm.setPostInstallationScript(recipe.script("rpm", "post"));
                rpm.setPreRemoveScript(recipe.script("rpm", "preun"));
                rpm.setPostRemoveScript(recipe.script("rpm", "postun"));
            }
            var triggers = triggers();
            rpm.setHeaderCustomizer(header -> {
                header.putInt(RpmTag.BUILDTIME, (int) recipe.release().time().getEpochSecond());
                header.putAll(triggers);
            });
            rpm.build();
        }
    }

    private void describe(RpmBuilder.PackageInformation information) {
        information.setSummary(recipe.text("summary"));
        information.setDescription(recipe.text("description"));
        information.setLicense(recipe.text("license"));
        information.setPackager(recipe.release().maintainer());
        information.setBuildHost("localhost");
        // dnf takes a package without this tag for a source package.
        information.setSourcePackage("quorate-" + recipe.release().version() + ".src.rpm");
    }

    private void addRelations(RpmBuilder rpm) {
        for (String dependency : recipe.list("rpm.depends")) {
            String[] parts = dependency.split(" = ");
            if (parts.length == 2) {
                rpm.addRequirement(parts[0], parts[1], RpmDependencyFlags.EQUAL);
            } else {
                rpm.addRequirement(dependency, "");
            }
        }
        payload.glibc().ifPresent(version ->
                rpm.addRequirement("glibc", version, RpmDependencyFlags.GREATER, RpmDependencyFlags.EQUAL));
        recipe.list("rpm.recommends").forEach(name -> rpm.addRecommends(name, ""));
        recipe.list("rpm.suggests").forEach(name -> rpm.addSuggests(name, ""));
        recipe.list("rpm.conflicts").forEach(name -> rpm.addConflicts(name, ""));
    }

    private void addFiles(RpmBuilder rpm) throws IOException {
        var context = rpm.newContext();
        for (var entry : payload.withoutSystemDirectories().entries().entrySet()) {
            String path = entry.getKey();
            SimpleFileInformationCustomizer attributes = information -> {
                information.setTimestamp(recipe.release().time());
                information.setMode((short) entry.getValue().mode());
                if (entry.getValue() instanceof Payload.File) {
                    information.setFileFlags(flags(path));
                }
            };
            switch (entry.getValue()) {
                case Payload.Directory _ -> context.addDirectory(path, attributes);
                case Payload.Link(String target) -> context.addSymbolicLink(path, target, attributes);
                case Payload.File file -> context.addFile(path, file.bytes(), attributes);
            }
        }
    }

    private static Set<FileFlags> flags(String path) {
        if (path.startsWith("/etc/") && !path.startsWith("/etc/init.d/")) {
            return EnumSet.of(FileFlags.CONFIGURATION, FileFlags.NOREPLACE);
        }
        if (path.endsWith("/copyright")) {
            return EnumSet.of(FileFlags.LICENSE);
        }
        return path.matches("/usr/share/(doc|man)/.*") ? EnumSet.of(FileFlags.DOC) : EnumSet.noneOf(FileFlags.class);
    }

    /** Runs the trigger script after a transaction that added or removed files below one of the paths. */
    private Header<RpmTag> triggers() throws IOException {
        var header = new Header<RpmTag>();
        var paths = new ArrayList<String>();
        var events = IntStream.builder();
        for (String path : recipe.list("triggers")) {
            for (var event : List.of(RpmDependencyFlags.TRIGGER_IN, RpmDependencyFlags.TRIGGER_POSTUN)) {
                paths.add(path);
                events.add(RpmDependencyFlags.encode(EnumSet.of(event)));
            }
        }
        if (!paths.isEmpty()) {
            header.putStringArray(TRIGGER_SCRIPTS, copies(paths.size(), recipe.script("rpm", "trigger")));
            header.putStringArray(TRIGGER_INTERPRETERS, copies(paths.size(), "/bin/sh"));
            header.putStringArray(TRIGGER_PATHS, paths.toArray(String[]::new));
            header.putInt(TRIGGER_INDEXES, IntStream.range(0, paths.size()).toArray());
            header.putStringArray(TRIGGER_VERSIONS, copies(paths.size(), ""));
            header.putInt(TRIGGER_EVENTS, events.build().toArray());
            header.putInt(TRIGGER_PRIORITIES, paths.stream().mapToInt(_ -> DEFAULT_PRIORITY).toArray());
        }
        return header;
    }

    private static String[] copies(int count, String value) {
        return Collections.nCopies(count, value).toArray(String[]::new);
    }
}

package org.quorate.systemtest.api;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes between two versions of a library after which a program no longer links or compiles. japicmp finds most.
 * It does not know that record patterns and exhaustive switches depend on the whole list of a type's parts.
 */
final class LibraryBreaks {
    /** One line for each break. */
    private final List<String> lines = new ArrayList<>();

    private LibraryBreaks() {}

    /** One line for each break, which begins with the name of its type. */
    static List<String> between(Library before, Library after) throws IOException, ClassNotFoundException {
        var breaks = new LibraryBreaks();
        try (var old = before.loader(); var now = after.loader()) {
            for (var type : compare(before, after)) {
                breaks.addFromJapicmp(type);
                if (type.getOldClass().isPresent() && type.getNewClass().isPresent()) {
                    String name = type.getFullyQualifiedName();
                    breaks.compareParts(old.loadClass(name), now.loadClass(name));
                }
            }
        }
        return breaks.lines.stream().distinct().toList();
    }

    private static List<JApiClass> compare(Library before, Library after) {
        var options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(before.dependencies().stream().map(Path::toString).toList());
        options.setNewClassPath(after.dependencies().stream().map(Path::toString).toList());
        return new JarArchiveComparator(options).compare(new JApiCmpArchive(before.jar().toFile(), "before"),
                new JApiCmpArchive(after.jar().toFile(), "after"));
    }

    private void addFromJapicmp(JApiClass type) {
        String name = type.getFullyQualifiedName();
        add(name, type);
        add(name, type.getSuperclass());
        type.getInterfaces().forEach(one -> add(name + " as " + one.getFullyQualifiedName(), one));
        type.getFields().forEach(field -> add(name + "." + field.getName(), field));
        type.getConstructors().forEach(constructor -> addBehavior(name, constructor));
        type.getMethods().forEach(method -> addBehavior(name + "." + method.getName(), method));
        // Should japicmp note a change at a place that is not visited above, its verdict still counts.
        if (!(type.isBinaryCompatible() && type.isSourceCompatible())
                && lines.stream().noneMatch(line -> line.matches(Pattern.quote(name) + "[.:( ].*"))) {
            lines.add(name + ": incompatible, says japicmp");
        }
    }

    private void addBehavior(String name, JApiBehavior behavior) {
        String signature = behavior.getParameters().stream().map(JApiParameter::getType)
                .collect(Collectors.joining(", ", name + "(", ")"));
        add(signature, behavior);
        behavior.getParameters().forEach(parameter -> add(signature, parameter));
        if (behavior instanceof JApiMethod method) {
            add(signature, method.getReturnType());
        }
    }

    private void add(String place, JApiCompatibility element) {
        for (var change : element.getCompatibilityChanges()) {
            if (!change.isBinaryCompatible() || !change.isSourceCompatible()) {
                lines.add(place + ": " + change.getType() + ", so programs no longer "
                        + (change.isBinaryCompatible() ? "compile" : "link"));
            }
        }
    }

    private void compareParts(Class<?> before, Class<?> after) {
        if (!isVisible(before)) {
            return;
        }
        if (before.isRecord()) {
            compare(before, after, "components", LibraryBreaks::components, "record patterns");
        } else if (before.isEnum()) {
            compare(before, after, "constants", LibraryBreaks::constants, "exhaustive switches or ordinals");
        } else {
            compare(before, after, "permitted subtypes", LibraryBreaks::subtypes, "exhaustive switches or subtypes");
        }
    }

    private void compare(Class<?> before, Class<?> after, String parts, Function<Class<?>, List<String>> of,
            String uses) {
        if (!of.apply(before).equals(of.apply(after))) {
            lines.add("%s: its %s were %s and are %s, which breaks %s".formatted(before.getName(), parts,
                    of.apply(before), of.apply(after), uses));
        }
    }

    private static boolean isVisible(Class<?> type) {
        return type == null || (type.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                && isVisible(type.getEnclosingClass());
    }

    /** With their names, since a swap of two of one type would still compile. */
    private static List<String> components(Class<?> type) {
        return !type.isRecord() ? List.of("not a record") : Stream.of(type.getRecordComponents())
                .map(one -> one.getGenericType().getTypeName().replaceAll("(\\w+\\.)+", "") + " " + one.getName())
                .toList();
    }

    private static List<String> constants(Class<?> type) {
        return !type.isEnum() ? List.of("not an enum")
                : Stream.of(type.getEnumConstants()).map(one -> ((Enum<?>) one).name()).toList();
    }

    private static List<String> subtypes(Class<?> type) {
        return !type.isSealed() ? List.of("any") : Stream.of(type.getPermittedSubclasses())
                .map(one -> one.getName().replaceAll(".*\\.", "")).sorted().toList();
    }
}

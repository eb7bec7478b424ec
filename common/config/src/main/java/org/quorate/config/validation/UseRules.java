package org.quorate.config.validation;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.config.edit.Outline;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.resource.FileValue;
import org.quorate.config.resource.HealthTarget;
import org.quorate.config.resource.NamedFiles;
import org.quorate.config.resource.StoppedResource;
import org.quorate.config.schema.AttributeRule;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;

/** Validation rules for health checks, named files, stopped resources, and parameters from files. */
record UseRules(Problems problems) {
    /** The cluster locks, probes or compares the objects that these name, so it has to know them. */
    private static final Set<String> OBJECTS = Set.of("name", "ref", "provider", "type", "device", "mountpoint",
            "directory", "file", "unit", "address", "ip", "data", "vg_name", "lv_name", "volgrpname", "vgname");

    /** Judges a service, a VM, or a resource in one. */
    void check(Element use) {
        String subject = ResourceNames.subject(use);
        use.attribute(HealthTarget.ATTRIBUTE).filter(text -> !text.isBlank()).ifPresent(text -> {
            if (use.name().equals("service") || use.name().equals(ServiceSettings.PRIMARY)) {
                problems.error(use, "health-place", subject + " has a health check",
                        "give it to the resource that is to answer");
            } else if (HealthTarget.parse(text).isEmpty() && !Outline.isPlaceholder(text)) {
                problems.error(use, "health-target", "the health check of " + subject + " has no known form",
                        "use " + HealthTarget.FORMS + ", without a user's name in an address");
            }
        });
        Stream.of("__health_interval", HealthTarget.TIMEOUT, "__health_patience")
                .filter(name -> use.attribute(name, "").strip().matches("(0+[smhdSMHD]?)+"))
                .forEach(name -> problems.error(use, "health-time", name + " of " + subject + " is 0",
                        "give at least 1 s, or remove it for the default"));
        NamedFiles.of(use).forEach(path -> NamedFiles.fault(path).ifPresent(fault -> problems.error(use, "files-path",
                Problem.quoted(path) + " in " + NamedFiles.ATTRIBUTE + " of " + subject + " " + fault,
                "name the application's own files or folders, with blanks between them")));
    }

    /** Judges a shared resource, whose references have these settings. */
    void checkShared(Element resource) {
        resource.attributes().stream().map(Element.Attribute::name)
                .filter(name -> name.startsWith(HealthTarget.ATTRIBUTE) || name.equals(StoppedResource.ATTRIBUTE))
                .forEach(name -> problems.warning(resource, "attribute-unknown", name + " of the shared "
                        + ResourceNames.subject(resource) + " is ignored", "set it on the reference in the service"));
    }

    /** Judges a parameter whose value is a {@link FileValue}. */
    void checkFromFile(Element resource, String name, String path, Optional<AttributeRule> rule) {
        String subject = name + " of " + ResourceNames.subject(resource);
        if (OBJECTS.contains(name) || name.startsWith("__") || resource.name().equals("service")
                || resource.name().equals("vm") || rule.filter(one -> one.primary() || one.unique()).isPresent()) {
            problems.error(resource, "value-file", subject + " cannot come from a file",
                    "the cluster itself needs this value, so write it in cluster.conf");
        } else if (!path.startsWith("/")) {
            problems.error(resource, "value-file", "the file for " + subject + " has no absolute path",
                    "write " + FileValue.PREFIX + "/PATH");
        }
    }

    /** A primary whose instances lacked their database would offer its address without one. */
    void checkStopped(Collection<ServiceSettings> services) {
        services.stream().filter(ServiceSettings::hasPrimary).flatMap(ServiceSettings::instanceElements)
                .filter(StoppedResource::isOne).forEach(use -> problems.error(use, "stopped-instance",
                        ResourceNames.subject(use) + " belongs to the instances of a service with a primary, and"
                                + " cannot be stopped alone", "stop the whole service"));
    }
}

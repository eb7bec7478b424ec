package org.quorate.config.resource;

import java.util.List;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.schema.ResourceType;
import org.quorate.config.schema.Schema;
import org.quorate.config.xml.Element;

/**
 * A resource that stays stopped while its service runs. rgmanager treats it, and all that is nested in it, as if
 * cluster.conf did not have it.
 *
 * @param service such as {@code service:web}
 */
public record StoppedResource(String service, String type, String name) {
    /** The attribute of a resource. */
    public static final String ATTRIBUTE = "__stopped";

    /** Whether an element is one. */
    public static boolean isOne(Element use) {
        return use.attribute(ATTRIBUTE, "").strip().equals("1");
    }

    /** Those of a cluster.conf. */
    public static List<StoppedResource> allOf(Element cluster) {
        return ServiceSettings.allOf(cluster).values().stream().flatMap(service -> ServiceSettings
                .subtree(service.use()).skip(1).filter(StoppedResource::isOne).map(use -> of(service, use))).toList();
    }

    /** The one that an element of a service is, if it is stopped. */
    public static StoppedResource of(ServiceSettings service, Element use) {
        return new StoppedResource(service.name(), use.name(), nameOf(use));
    }

    /** The name by which the commands know a resource. */
    public static String nameOf(Element use) {
        return use.attribute("ref").or(() -> Schema.type(use.name()).flatMap(ResourceType::primary)
                .flatMap(primary -> use.attribute(primary.name()))).orElse(use.attribute("name", ""));
    }
}

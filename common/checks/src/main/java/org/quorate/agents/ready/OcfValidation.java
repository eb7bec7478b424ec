package org.quorate.agents.ready;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agents.ClusterMounts;
import org.quorate.agents.OcfFolder;
import org.quorate.agents.OcfName;
import org.quorate.config.xml.Element;

/** The rule for when an OCF agent's {@code validate-all} is harmless, and means something without the service. */
final class OcfValidation {
    /** The agents of resource-agents whose validation writes files, scans disks or calls a remote service. */
    private static final Pattern WITH_EFFECTS = Pattern.compile("AoEtarget|CTDB|ClusterMon|Dummy|LVM|LVM-activate"
            + "|apache|named|nfsserver|pgsql|pingd|postfix|proftpd|rabbitmq-server-ha|slapd|zabbixserver"
            + "|(aliyun|aws|azure|gcp|ibm|oci|openstack|powervs).*");
    private static final Pattern PATH = Pattern.compile("/[^\\s,:;'\"]+");

    private OcfValidation() {}

    static boolean isAddress(Element resource) {
        return resource.name().equals("ip") || resource.name().equals(OcfName.ELEMENT)
                && List.of("IPaddr", "IPaddr2", "IPv6addr").contains(resource.attribute("type", ""));
    }

    /** How to ask about a resource that starts after these; empty if it must not be asked. */
    static Optional<Question.Form> form(Element resource, List<Element> earlier, ClusterMounts mounts) {
        String type = resource.attribute("type", "");
        boolean createsLogFolder = type.equals("anything")
                && resource.attributes().stream().anyMatch(one -> one.name().endsWith("logfile"));
        // These call the earlier address "not installed".
        boolean needsAddress = !earlier.isEmpty() && List.of("IPsrcaddr", "Route").contains(type);
        if (WITH_EFFECTS.matcher(type).matches() || createsLogFolder || needsAddress
                || !earlier.stream().allMatch(OcfValidation::isAddress) || namesMountedPath(resource, mounts)) {
            return Optional.empty();
        }
        return Optional.of(earlier.isEmpty() ? Question.Form.VALIDATE_ALL : Question.Form.VALIDATE_INSTALLATION);
    }

    private static boolean namesMountedPath(Element resource, ClusterMounts mounts) {
        return resource.attributes().stream().map(Element.Attribute::value)
                .flatMap(value -> Stream.concat(Stream.of(value), PATH.matcher(value).results().map(at -> at.group())))
                .flatMap(text -> ClusterMounts.absolute(text).stream()).anyMatch(mounts::cover);
    }

    static Map<String, String> environment(Element resource, OcfName name, OcfFolder folder) {
        var environment = new HashMap<String, String>();
        resource.attribute("name").ifPresent(own -> environment.put("OCF_RESKEY_name", own));
        resource.attributes().stream().filter(one -> !List.of("name", "provider", "type").contains(one.name()))
                .forEach(one -> environment.put("OCF_RESKEY_" + OcfName.parameter(one.name()), one.value()));
        environment.putAll(Map.of("OCF_ROOT", folder.root().toString(), "OCF_RA_VERSION_MAJOR", "1",
                "OCF_RA_VERSION_MINOR", "1", "OCF_RESOURCE_INSTANCE", resource.attribute("name", ""),
                "OCF_RESOURCE_PROVIDER", name.provider(), "OCF_RESOURCE_TYPE", name.type(),
                "HA_RSCTMP", "/run/resource-agents", "HA_LOGFACILITY", "none",
                "OCF_RESKEY_CRM_meta_timeout", Long.toString(AgentReadiness.AGENT_LIMIT.toMillis())));
        // In OCF 1.1, level 0 only compares the parameters with each other, and level 10 with the host.
        environment.put("OCF_CHECK_LEVEL", "10");
        return environment;
    }
}

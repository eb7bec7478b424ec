package org.quorate.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.Secrets;
import org.quorate.config.schema.AttributeRule;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.metadata.AgentDescription;
import org.quorate.system.Paths;

/** Finds the parameters that the installed agents' metadata describes as credentials. Any thread may ask. */
public final class SecretParameters {
    private static final Pattern TAG = Pattern.compile("<(\\w++)([^<]*+)");
    private static final Pattern AGENT = Pattern.compile("\\s(agent|provider|type)\\s*+=\\s*+[\"']([\\w./-]++)[\"']");

    private final AgentCatalogue fence;
    private final InstalledAgents resources;
    private final OcfFolder ocf;
    private final Map<Version, AgentDescription> ocfAnswers = new ConcurrentHashMap<>();

    private record Version(Path agent, FileTime changed) {}

    public SecretParameters(AgentCatalogue fence, InstalledAgents resources, OcfFolder ocf) {
        this.fence = fence;
        this.resources = resources;
        this.ocf = ocf;
    }

    /** For the agents of this machine. */
    public static SecretParameters of(Paths paths) {
        return new SecretParameters(AgentCatalogue.of(paths), InstalledAgents.of(paths), OcfFolder.of(paths));
    }

    /**
     * The secret parameters of the agents that a cluster.conf names, also in comments. An agent that is missing or
     * does not answer adds none, and neither does a parameter whose name alone makes it a secret.
     */
    public SortedSet<String> in(String text) {
        var elements = new HashSet<String>();
        var fenceAgents = new HashSet<String>();
        var ocfAgents = new HashSet<OcfName>();
        TAG.matcher(text).results().forEach(tag -> {
            var given = new HashMap<String, String>();
            AGENT.matcher(tag.group(2)).results().forEach(one -> given.putIfAbsent(one.group(1), one.group(2)));
            elements.add(tag.group(1).toLowerCase(Locale.ROOT));
            Optional.ofNullable(given.get("agent")).ifPresent(fenceAgents::add);
            OcfName.of(Optional.ofNullable(given.get("provider")), Optional.ofNullable(given.get("type")))
                    .ifPresent(ocfAgents::add);
        });
        var described = Stream.concat(
                fenceAgents.stream().flatMap(name -> fence.metadataIfInstalled(name).stream())
                        .flatMap(metadata -> metadata.document().stream()),
                ocfAgents.stream().flatMap(name -> ask(name).stream()))
                .flatMap(agent -> agent.parameters().stream())
                .filter(one -> Secrets.isSecret(one.name(), one.type(), one.summary()))
                .map(AgentDescription.Parameter::name);
        var own = resources.ownTypes().stream().filter(type -> elements.contains(type.name().toLowerCase(Locale.ROOT)))
                .flatMap(type -> type.parameters().stream()).filter(SecretParameters::isSecret)
                .map(AttributeRule::name);
        return Stream.concat(described, own).filter(name -> !Secrets.isSecret(name))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isSecret(AttributeRule rule) {
        return Secrets.isSecret(rule.name(), rule.type().toString(), rule.meaning())
                || rule.inherited().filter(Secrets::isSecret).isPresent();
    }

    private Optional<AgentDescription> ask(OcfName name) {
        try {
            var version = new Version(ocf.agent(name), Files.getLastModifiedTime(ocf.agent(name)));
            if (!ocfAnswers.containsKey(version)) {
                MetaDataText.parse(MetaDataQuery.ask(version.agent(), ocf.root())).flatMap(AgentDescription::of)
                        .ifPresent(answer -> ocfAnswers.put(version, answer));
            }
            return Optional.ofNullable(ocfAnswers.get(version));
        } catch (IOException notInstalled) {
            return Optional.empty();
        }
    }
}

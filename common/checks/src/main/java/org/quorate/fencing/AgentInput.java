package org.quorate.fencing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cli.ValueFiles;
import org.quorate.config.Secrets;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.resource.FileValue;
import org.quorate.config.xml.Setting;
import org.quorate.metadata.AgentDescription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A fence agent's standard input: one {@code name=value} a line. First what the node says of the device,
 * then {@code nodename}, then what the device says of itself; each argument once, the node's own before the shared one,
 * since agents disagree on which of two counts.
 *
 * @param lines        the arguments in their order, in the spelling that the agent knows
 * @param translations what was spelt otherwise, such as {@code blade is called plug now}
 * @param secrets      the arguments that the agent's metadata describes as credentials, or that come from files
 */
public record AgentInput(List<Setting> lines, List<String> translations, Set<String> secrets) {
    private static final Logger LOG = LoggerFactory.getLogger(AgentInput.class);
    private static final ValueFiles FILES = new ValueFiles();

    public AgentInput {
        lines = List.copyOf(lines);
        translations = List.copyOf(translations);
        secrets = Set.copyOf(secrets);
    }

    /**
     * Puts it together.
     *
     * @param victim node to be cut off, as cluster.conf calls it
     * @param action to be done instead of what is configured
     */
    static AgentInput of(FenceDevice device, String victim, Optional<String> action, AgentMetadata agent) {
        var configured = new ArrayList<Setting>();
        action.ifPresent(wanted -> configured.add(new Setting("action", wanted)));
        configured.addAll(device.own());
        configured.add(new Setting("nodename", victim));
        configured.addAll(device.shared());

        var chosen = new LinkedHashMap<String, Setting>();
        var translations = new ArrayList<String>();
        var secrets = new HashSet<String>();
        for (var setting : configured) {
            var spelt = OldSpellings.as(setting.name(), agent.arguments());
            String value = FILES.resolve(setting.value(), why -> LOG.warn("fence device {}: {}", device.name(), why));
            FileValue.pathIn(setting.value()).ifPresent(_ -> secrets.add(spelt));
            boolean fresh = chosen.putIfAbsent(OldSpellings.canonical(spelt), new Setting(spelt, clean(value))) == null;
            if (fresh && !spelt.equals(setting.name())) {
                translations.add(setting.name() + " is called " + spelt + " now");
            }
        }
        if (agent.isKnown() && !agent.arguments().contains("agent")) {
            // Told to every agent since ever, and complained about by those of today.
            chosen.remove("agent");
        }
        agent.document().stream().flatMap(document -> document.parameters().stream())
                .filter(one -> Secrets.isSecret(one.name(), one.type(), one.summary()))
                .map(AgentDescription.Parameter::name).forEach(secrets::add);
        return new AgentInput(List.copyOf(chosen.values()), translations, secrets);
    }

    /** The same with further arguments at its end. */
    AgentInput with(List<Setting> more) {
        return new AgentInput(Stream.concat(lines.stream(), more.stream()).toList(), translations, secrets);
    }

    /** A line end inside a value would begin an argument of its own. */
    private static String clean(String value) {
        return value.replace('\n', ' ').replace('\r', ' ').replace('\0', ' ');
    }

    /** The value of an argument in any spelling. */
    Optional<String> value(String name) {
        return lines.stream().filter(s -> OldSpellings.canonical(s.name()).equals(OldSpellings.canonical(name)))
                .map(Setting::value).findFirst();
    }

    /** As it is written to the agent. */
    String text() {
        return lines.stream().map(s -> s.name() + "=" + s.value() + "\n").collect(Collectors.joining());
    }

    /** As {@code fence_node -vv} shows it: without passwords. */
    public String oneLine() {
        return toString();
    }

    /** What somebody said, without the passwords that the agent was told. */
    public String withoutSecrets(String text) {
        var shown = text;
        for (var line : lines) {
            if (isSecret(line) && !line.value().isBlank()) {
                shown = shown.replace(line.value(), "...");
            }
        }
        return shown;
    }

    private boolean isSecret(Setting setting) {
        var name = setting.name().toLowerCase(Locale.ROOT);
        return setting.isSecret() && !name.endsWith("script") || name.equals("community") || name.contains("secret")
                || name.contains("token")
                // A SCSI reservation key only names a node, and a failure cannot be understood without it.
                || !name.equals("key") && (Secrets.isSecret(name) || secrets.contains(setting.name()));
    }

    /** How long the agent is told to wait before it does anything. */
    Duration delay(AgentMetadata agent) {
        return Duration.ofSeconds(seconds("delay", agent));
    }

    /** A time that the agent is told, or else its default; 0 if it has neither. */
    long seconds(String name, AgentMetadata agent) {
        var text = value(name).orElse(agent.defaults().getOrDefault(name, ""));
        // Longer than four digits is no time that anybody means.
        return text.matches("[0-9]{1,4}") ? Long.parseLong(text) : 0;
    }

    /** For logs: without passwords. */
    @Override
    public String toString() {
        return lines.stream().map(s -> s.name() + "=" + (isSecret(s) ? "..." : s.value()))
                .collect(Collectors.joining(" "));
    }
}

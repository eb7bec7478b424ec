package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of this machine's operating system that will break a node later. Each comes with its remedy. */
public record PlatformFaults(Paths paths) {
    /** The file in /run/cluster in which rgmanager says why it cannot create control groups. */
    public static final String NO_CONTROL_GROUPS = "rgmanager.ungrouped";

    /** cloud-init's header in /etc/hosts names the file that it copies there at each boot. */
    private static final Pattern HOSTS_TEMPLATE =
            Pattern.compile("(?s)manage_etc_hosts.*?/(etc/cloud/templates/hosts[\\w.-]*\\.tmpl)");
    private static final Pattern OWN_NAME_ON_LOOPBACK =
            Pattern.compile("(?m)^\\s*(127\\.|::1)[^#\\n]*[{$]\\s*(hostname|fqdn)");
    private static final Duration OPEN_LIMIT = Duration.ofSeconds(10);

    /** One line for each fault, on a node that must resolve these host names. */
    public List<String> all(List<String> names) {
        return Stream.of(rewrittenHosts(names), untrustedPrograms(), forbiddenCompiler(), noControlGroups())
                .flatMap(Optional::stream).toList();
    }

    private Optional<String> noControlGroups() {
        return text("run/cluster/" + NO_CONTROL_GROUPS).lines().findFirst().map(cause ->
                "rgmanager cannot create control groups, so a stop may miss processes of a script or server (" + cause
                        + "); make a cgroup2 file system writable for it, and restart rgmanager");
    }

    /** Debian's policy has this switch, and leaves it off. Its file has the current value and then the pending one. */
    private Optional<String> forbiddenCompiler() {
        return text("sys/fs/selinux/enforce").startsWith("1")
                && text("sys/fs/selinux/booleans/allow_execmem").startsWith("0")
                ? Optional.of("SELinux lets no daemon run Java; run 'setsebool -P allow_execmem on'")
                : Optional.empty();
    }

    private Optional<String> rewrittenHosts(List<String> names) {
        String hosts = text("etc/hosts");
        var header = HOSTS_TEMPLATE.matcher(hosts);
        if (!header.find() || !Files.exists(paths.at(header.group(1)))
                || Files.exists(paths.at("etc/cloud/cloud-init.disabled"))) {
            return Optional.empty();
        }
        String template = text(header.group(1));
        String own = shortName(text("proc/sys/kernel/hostname").strip());
        var harmed = names.stream().filter(name -> entries(hosts).contains(name) && !entries(template).contains(name)
                || shortName(name).equals(own) && OWN_NAME_ON_LOOPBACK.matcher(template).find()).toList();
        return harmed.isEmpty() ? Optional.empty() : Optional.of("cloud-init rewrites /etc/hosts at each boot, and "
                + String.join(", ", harmed) + " would no longer resolve as now; run 'cp /etc/hosts /" + header.group(1)
                + "', or delete the file's header if you have turned manage_etc_hosts off");
    }

    private static String shortName(String name) {
        return name.replaceFirst("\\..*", "");
    }

    private static List<String> entries(String hosts) {
        return List.of(hosts.replaceAll("#.*", "").replaceAll("(?m)^\\s*\\S+", "").split("\\s+"));
    }

    /** fapolicyd exempts root, so only another user can find out. */
    private Optional<String> untrustedPrograms() {
        if (!Files.exists(paths.at("run/fapolicyd/fapolicyd.fifo"))) {
            return Optional.empty();
        }
        var open = new ProcessBuilder("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", "head", "-c1",
                paths.at("usr/lib/quorate/quorate-dist.jar").toString()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        try {
            return ChildProcess.start(open).await(OPEN_LIMIT).orElse(0) != 1 ? Optional.empty()
                    : Optional.of("fapolicyd lets only root run Quorate, so <postgres> cannot start; run 'fapolicyd-cli"
                            + " --file add /usr/lib/quorate && fapolicyd-cli --update'");
        } catch (IOException untried) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private String text(String file) {
        try (var in = Files.newInputStream(paths.at(file))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException none) {
            return "";
        }
    }
}

package org.quorate.config;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.schema.SchemaSection;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Range;
import org.quorate.config.xml.Section;

/**
 * The lock manager: the section {@code dlm}.
 *
 * @param timewarn     lock waiting time that starts a deadlock search
 * @param enableDeadlk whether deadlocks are searched for
 */
public record DlmConfig(Duration timewarn, boolean enableDeadlk) {
    /** These may stand in {@code gfs_controld} instead, where RHEL 5 had them. */
    private static final List<String> POSIX_LOCKS = List.of("enable_plock", "plock_ownership", "plock_debug",
            "plock_rate_limit", "drop_resources_time", "drop_resources_count", "drop_resources_age");

    static DlmConfig of(Section dlm, Section gfs, List<NodeConfig> nodes) {
        SchemaSection values = SchemaSection.of(dlm);
        checkProtocol(dlm);
        values.check("log_debug", "enable_fencing", "enable_quorum");
        // Release 0.5.0 ignored the attribute, whatever its value.
        SchemaSection.of(dlm.lenient()).check("kernel");
        for (String attribute : POSIX_LOCKS) {
            SchemaSection.of(dlm.has(attribute) ? dlm : gfs).check(attribute);
        }
        checkLockspaces(dlm, nodes);
        return new DlmConfig(values.time("timewarn"), values.flag("enable_deadlk"));
    }

    private static void checkLockspaces(Section dlm, List<NodeConfig> nodes) {
        Set<String> nodeNames = nodes.stream().map(NodeConfig::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Set<String> names = new HashSet<>();
        for (Section lockspace : dlm.children("lockspace")) {
            String name = lockspace.requiredName();
            lockspace.flag("nodir", false);
            lockspace.children("master").forEach(master -> checkMaster(master, nodeNames));
            if (!name.isEmpty() && !names.add(name)) {
                lockspace.error("lockspace-duplicate", "second lockspace " + Problem.quoted(name), "merge them");
            }
        }
    }

    private static void checkMaster(Section master, Set<String> nodeNames) {
        String node = master.requiredName();
        if (!node.isEmpty() && !nodeNames.contains(node)) {
            master.warning("node-undefined", "master " + Problem.quoted(node) + " is not a clusternode",
                    master.problems().near(node, nodeNames).orElse("it has no effect"));
        }
        master.number("weight", Range.ANY);
    }

    /** Any case, and the beginning of a word is enough. */
    private static void checkProtocol(Section dlm) {
        String written = dlm.text("protocol").orElse("");
        if (Stream.of("tcp", "sctp", "detect").noneMatch(word -> word.startsWith(written.toLowerCase(Locale.ROOT)))) {
            dlm.warning("enum", "protocol " + Problem.quoted(written) + " of dlm is not tcp, sctp or detect",
                    "it is ignored");
        }
    }
}

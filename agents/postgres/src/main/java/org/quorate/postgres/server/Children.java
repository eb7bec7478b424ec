package org.quorate.postgres.server;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.postgres.host.Proc;
import org.quorate.postgres.host.Resource;

/** Finds a server's own processes among the children of its postmaster, by their titles. */
final class Children {
    private static final String HEAD = "postgres: (?:.*: )?";
    private static final Pattern STARTUP =
            Pattern.compile(HEAD + "startup(?: +(?:recovering|waiting for) ([0-9A-F]{24}).*| +waiting)?");
    private static final Pattern RECEIVER =
            Pattern.compile(HEAD + "walreceiver(?: +(streaming) \\S+| +(?:restarting at \\S+|idle|stopping))?");
    private static final Pattern SENDER = Pattern.compile(HEAD + "walsender " + Resource.ROLE + " .*");

    /** The children that are none of those. A busy server has thousands, whose titles are read only once. */
    private Set<Proc> others = Set.of();

    /**
     * One look at the children.
     *
     * @param segment the name of the WAL segment that the startup process reads
     */
    record Found(Optional<Proc> startup, Optional<String> segment, Optional<Proc> receiver, boolean streams,
            int senders) {
        static final Found NONE = new Found(Optional.empty(), Optional.empty(), Optional.empty(), false, 0);
    }

    static Stream<Proc> foreignSenders(Proc postmaster) {
        return postmaster.children().stream()
                .filter(child -> child.title().matches(HEAD + "walsender (?!" + Resource.ROLE + " ).*"));
    }

    static Stream<Proc> archiver(Proc postmaster) {
        return postmaster.children().stream().filter(child -> child.title().matches(HEAD + "archiver( .*)?"));
    }

    Found of(Proc postmaster) {
        var found = Found.NONE;
        var ignored = new HashSet<Proc>();
        for (var child : postmaster.children()) {
            if (others.contains(child)) {
                ignored.add(child);
                continue;
            }
            String title = child.title();
            var startup = STARTUP.matcher(title);
            var receiver = RECEIVER.matcher(title);
            if (startup.matches()) {
                found = new Found(Optional.of(child), Optional.ofNullable(startup.group(1)), found.receiver(),
                        found.streams(), found.senders());
            } else if (receiver.matches()) {
                found = new Found(found.startup(), found.segment(), Optional.of(child), receiver.group(1) != null,
                        found.senders());
            } else if (SENDER.matcher(title).matches()) {
                found = new Found(found.startup(), found.segment(), found.receiver(), found.streams(),
                        found.senders() + 1);
            } else if (title.matches("postgres: .*(\\([0-9]+\\)|\\[local]) .*")) {
                ignored.add(child);
            }
        }
        others = ignored;
        return found;
    }
}

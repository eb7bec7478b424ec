package org.quorate.tools.admin;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Our commands for those of pcs and crmsh, and for the words of RHCS. */
final class OtherVerbs {
    /** Each line has our command, and a pattern for the beginning of theirs. The first match counts. */
    static final String TABLE = """
            service start: service enable|resource (enable|start)
            service stop: service disable|resource (disable|stop)
            service move: (service|resource) (relocate|migrate|promote|switchover)|(resource )?move|relocate|migrate
            service pause: (service|resource) (unmanage|freeze|maintenance)
            service resume: (service|resource) (manage|unfreeze|unpause)
            service clear: (service|resource) (cleanup|refresh|failcount|unban|unmove)|resource clear
            service add: (service|resource) (create|group|clone|promotable)
            service remove: service delete|resource (delete|remove)
            service set: (service|resource) (update|meta|op)|constraint (order|colocation)
            service restart: (resource )?restart
            service ban: (resource )?ban
            service prefer: constraint
            agents: (service|resource|stonith|fence) (describe|agents)|(resource|stonith) list
            config show: (service|resource) config|cluster cib|configure show
            status --full: service (status|show|list)|status resources|resource
            node drain: ((node|cluster) )?standby|drain
            node resume: ((node|cluster) )?(unstandby|online|undrain)
            pause: node (maintenance|pause)|property set maintenance-mode=true
            resume: node (unmaintenance|ready)|property set maintenance-mode=false
            node add: cluster node add
            node remove: cluster node (remove|delete)|node delete
            node fence: stonith fence
            fence confirm: (stonith|node) confirm|fence ack|node clearstate
            fence set: (stonith|fence) update
            history: (stonith|fence) history
            config edit: (stonith|fence) (create|add|delete|remove|level)|cluster edit|property|configure
            fence list: fence (status|config|show)|stonith
            start: (cluster|node) start
            stop: (cluster|node) stop
            setup: cluster setup
            destroy: cluster destroy
            report: cluster report
            config apply: cluster (cib-push|verify)|config (update|push)
            config rollback: config (checkpoint )?restore
            config history: config checkpoint
            status: (cluster|node) (status|list)|status (nodes|cluster|quorum)|quorum
            """;

    private OtherVerbs() {}

    /** The words after {@code quorate} that do what these words do elsewhere. */
    static Optional<String> ours(List<String> words) {
        String given = String.join(" ", words) + " ";
        return TABLE.lines().map(line -> line.split(": ", 2))
                .filter(row -> Pattern.compile("(" + row[1] + ") ").matcher(given).lookingAt()).map(row -> row[0])
                .findFirst();
    }
}

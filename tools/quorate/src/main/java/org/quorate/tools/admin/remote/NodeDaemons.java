package org.quorate.tools.admin.remote;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Starts and stops the daemons of nodes, by systemd or else by the init scripts. */
public record NodeDaemons(NodeSteps steps) {
    /** systemctl only says where to look for the cause. */
    private static final String START_UNIT = """
            start_or_explain() {
                systemctl start "$@" && return
                (set +e; . /usr/lib/quorate/quorate-functions; explain_start "$1") >&2
                exit 1
            }
            """;
    /**
     * Without fenced, which would fence a node that is slow to start or fails to. It unfences as the unit does, since
     * the init script does so only for a cmand that it has started itself.
     */
    private static final String JOIN = START_UNIT + """
            if [ -d /run/systemd/system ]; then
                start_or_explain ccsd.service
                start_or_explain cmand.service --job-mode=ignore-dependencies
            else
                /etc/init.d/ccsd start || exit
                ! cman_tool status >/dev/null 2>&1 || exit 0
                cman_tool join || exit
                grep -q '<unfence' /etc/cluster/cluster.conf || exit 0
                (set +e; . /usr/lib/quorate/quorate-functions; cman_tool wait; unfence) ||
                    { cman_tool leave -w -t 60; exit 1; }
            fi
            """;
    private static final String START = START_UNIT + """
            set -e
            if [ -d /run/systemd/system ]; then
                start_or_explain quorate.target
            else
                /etc/init.d/cman start
                /etc/init.d/rgmanager start
            fi
            """;
    private static final String ENABLE = """
            if [ -d /run/systemd/system ]; then
                systemctl --quiet enable quorate.target
            else
                for script in cman rgmanager; do
                    if command -v chkconfig; then chkconfig $script on; else update-rc.d $script defaults; fi
                done
            fi
            """;
    private static final String AWAIT = """
            end=$(($(date +%%s) + %d))
            until seen=$(clustat -x | grep -F %s | grep -c '<node .* %s="1".* qdisk="0"'); [ $seen = %d ]; do
                [ $(date +%%s) -lt $end ] ||
                    { echo "sees only $seen; see /var/log/cluster, or raise --timeout" >&2; exit 1; }
                sleep 0.5
            done
            """;
    private static final String STOP_SERVICES =
            "if [ -d /run/systemd/system ]; then systemctl stop rgmanager; else /etc/init.d/rgmanager stop; fi";
    /** The answer of {@link #SERVICES_LEFT} on a node that has no services, but still GFS2 or shared LVM. */
    private static final String KERNEL = "kernel";
    /** rgmanager also ends in order if a service has failed to stop. */
    private static final String SERVICES_LEFT = """
            . /usr/lib/quorate/quorate-functions
            services_left || ! grep -qs ^kernel: /run/cluster/dlmd.lockspaces || echo kernel
            """;
    private static final String RELEASE = "sh /usr/lib/quorate/kernel-lockspaces stop";
    /** systemctl succeeds even if a daemon has refused to stop, and the scripts even if cmand has aborted. */
    private static final String STOP = """
            set -e
            member=yes
            cman_tool status >/dev/null 2>&1 || member=no
            if [ -d /run/systemd/system ]; then
                systemctl stop fenced dlmd cmand ccsd
            else
                for script in fenced cman ccsd; do /etc/init.d/$script stop; done
            fi
            ! cman_tool status >/dev/null 2>&1 || { echo "cmand still runs; see /var/log/cluster" >&2; exit 1; }
            [ $member = no ] || [ ! -e /run/cluster/cmand.state ] ||
                { echo "cmand has aborted, because locks were still held here; see /var/log/cluster" >&2; exit 1; }
            """;
    /**
     * Without cluster.conf and the key, the units and init scripts start nothing. The daemons' copies of cluster.conf
     * go too, or the next cluster on this machine would begin with them.
     */
    private static final String FORGET = """
            set -e
            rm -rf /etc/cluster/cluster.conf /etc/cluster/authkey /etc/cluster/arbiter.key /var/lib/cluster/*
            rm -f /etc/cluster/authkey-change /etc/cluster/cluster.conf-update /etc/cluster/cluster.conf-interrupted
            rm -f /etc/cluster/boot-guard* /run/cluster/rgmanager.state* /run/cluster/cluster.conf-joined
            sync -f /etc/cluster /var/lib
            """;

    /** Copies what {@link #FORGET} removes, except the copies of the programs. Only root can enter the folder. */
    private static final String KEEP = """
            set -e
            kept=%s
            mkdir -p "${kept%%/*}"
            for file in /etc/cluster/cluster.conf* /etc/cluster/authkey* /etc/cluster/arbiter.key /var/lib/cluster/*; do
                [ -e "$file" ] && [ "$file" != /var/lib/cluster/programs ] || continue
                [ -d "$kept" ] || mkdir -m 700 "$kept"
                mkdir -p "$kept${file%%/*}"
                cp -aH "$file" "$kept$file"
            done
            sync -f "${kept%%/*}"
            """;

    /**
     * Starts all daemons. Fencing and services begin only once these nodes see each other.
     *
     * @param awaited the nodes that must then be members, with their rgmanagers
     */
    public void start(List<String> nodes, List<String> awaited, boolean atBoot) throws IOException {
        join(nodes);
        startOthers(nodes, awaited, awaited, atBoot);
    }

    /** The first step of a start. It waits for no other node. */
    public void join(List<String> nodes) throws IOException {
        steps.change("Starting ccsd and cmand", nodes, JOIN, "");
    }

    /** The remaining steps, which wait first for these members, and at the end for the rgmanagers of these nodes. */
    public void startOthers(List<String> nodes, List<String> members, List<String> managers, boolean atBoot)
            throws IOException {
        steps.change("Waiting for all members", nodes, await(members, "state"), "");
        steps.change("Starting the other daemons" + (atBoot ? " and enabling the cluster at boot" : ""), nodes,
                atBoot ? START + ENABLE : START, "");
        steps.change("Waiting for all rgmanagers", nodes, await(managers, "rgmanager"), "");
    }

    private String await(List<String> nodes, String attribute) {
        String names = nodes.stream().map(node -> "-e " + NodeShell.quoted("name=\"" + node + "\""))
                .collect(Collectors.joining(" "));
        return AWAIT.formatted(steps.waitSeconds(), names, attribute, nodes.size());
    }

    /** Stops the services everywhere first, while there is still quorum, and then the other daemons. */
    public void stop(List<String> nodes) throws IOException {
        stopManagers(nodes);
        stopOthers(nodes);
    }

    /**
     * Stops rgmanager, and with it the services. Fails if one may still run. Then it unmounts GFS2 and stops shared
     * LVM, which needs quorum, and so must be over on all of these nodes before one of them leaves.
     */
    public void stopManagers(List<String> nodes) throws IOException {
        steps.change("Stopping rgmanager", nodes, STOP_SERVICES, "");
        var results = steps.runOn(nodes, SERVICES_LEFT, "");
        steps.require(NodeSteps.failures(results, _ -> ""));
        var left = results.stream().flatMap(one -> one.getValue().out().lines().filter(line -> !line.equals(KERNEL))
                .map(line -> one.getKey() + ": " + line)).toList();
        if (!left.isEmpty()) {
            throw new IOException("services may still run, so only rgmanager has stopped; 'quorate start "
                    + String.join(" ", nodes) + "' starts it again. " + String.join(". ", left));
        }
        var locking = results.stream().filter(one -> one.getValue().out().lines().anyMatch(KERNEL::equals))
                .map(Map.Entry::getKey).toList();
        if (!locking.isEmpty()) {
            steps.change("Unmounting GFS2 and stopping shared LVM", locking, RELEASE, "");
        }
    }

    /** Stops the daemons that remain once rgmanager has stopped. */
    public void stopOthers(List<String> nodes) throws IOException {
        steps.change("Stopping the other daemons", nodes, STOP, "");
    }

    /** Makes sure that a stopped node never acts for the cluster again. */
    public void forget(String node) throws IOException {
        steps.change("Removing the key, cluster.conf and the cluster's records", List.of(node), FORGET, "");
    }

    /** The same for the last copies of a cluster's files, which are kept in a folder of that node. */
    public void setAside(String node, String folder) throws IOException {
        steps.change("Moving the key, cluster.conf and the cluster's records to " + folder, List.of(node),
                KEEP.formatted(NodeShell.quoted(folder)) + FORGET, "");
    }
}

package org.quorate.tools.admin.remote;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Starts and stops the daemons of nodes, by systemd or else by the init scripts. */
public record NodeDaemons(NodeSteps steps) {
    /** Without fenced, which would fence a node that is slow to start or fails to. */
    private static final String JOIN = """
            if [ -d /run/systemd/system ]; then
                systemctl start ccsd && systemctl start --job-mode=ignore-dependencies cmand
            else
                /etc/init.d/ccsd start && { cman_tool status >/dev/null 2>&1 || cman_tool join; }
            fi
            """;
    private static final String START = """
            set -e
            if [ -d /run/systemd/system ]; then
                systemctl start quorate.target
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
    /** systemctl succeeds even if a daemon has refused to stop. */
    private static final String STOP = """
            set -e
            if [ -d /run/systemd/system ]; then
                systemctl stop fenced dlmd cmand ccsd
            else
                for script in fenced cman ccsd; do /etc/init.d/$script stop; done
            fi
            ! cman_tool status >/dev/null 2>&1 || { echo "cmand still runs; see /var/log/cluster" >&2; exit 1; }
            """;
    /** Without cluster.conf and the key, the units and init scripts start nothing. */
    private static final String FORGET = """
            set -e
            rm -rf /etc/cluster/cluster.conf /etc/cluster/authkey /etc/cluster/arbiter.key /var/lib/cluster/*
            sync -f /etc/cluster /var/lib
            """;

    /**
     * Starts all daemons. Fencing and services begin only once these nodes see each other.
     *
     * @param awaited the nodes that must then be members, with their rgmanagers
     */
    public void start(List<String> nodes, List<String> awaited, boolean atBoot) throws IOException {
        steps.change("Starting ccsd and cmand", nodes, JOIN, "");
        steps.change("Waiting for all members", nodes, await(awaited, "state"), "");
        steps.change("Starting the other daemons" + (atBoot ? " and enabling the cluster at boot" : ""), nodes,
                atBoot ? START + ENABLE : START, "");
        steps.change("Waiting for all rgmanagers", nodes, await(awaited, "rgmanager"), "");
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

    /** Stops rgmanager, and with it the services. */
    public void stopManagers(List<String> nodes) throws IOException {
        steps.change("Stopping rgmanager", nodes, STOP_SERVICES, "");
    }

    /** Stops the daemons that remain once rgmanager has stopped. */
    public void stopOthers(List<String> nodes) throws IOException {
        steps.change("Stopping the other daemons", nodes, STOP, "");
    }

    /** Makes sure that a stopped node never acts for the cluster again. */
    public void forget(String node) throws IOException {
        steps.change("Removing the key, cluster.conf and the cluster's records", List.of(node), FORGET, "");
    }
}

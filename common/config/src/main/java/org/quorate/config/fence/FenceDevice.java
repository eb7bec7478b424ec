package org.quorate.config.fence;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.config.xml.Setting;

/**
 * The use of a fence device for one node: {@code device} and the {@code fencedevice} that it names.
 *
 * @param name   of the device
 * @param agent  the program
 * @param own    what the node's {@code device} says, without its name, in document order
 * @param shared what the {@code fencedevice} says, without its name, in document order
 */
public record FenceDevice(String name, String agent, List<Setting> own, List<Setting> shared) {
    /** The parameters in which fence agents take their device's address. */
    public static final List<String> ADDRESS_PARAMETERS = List.of("ipaddr", "ip", "hostname");

    /** Their {@code status} says "off" for a suspended or sleeping machine, and their {@code on} resumes it. */
    private static final Set<String> CALL_SUSPENDED_OFF = Set.of("fence_amt", "fence_amt_ws", "fence_nutanix_ahv",
            "fence_ovm", "fence_pve", "fence_skalar", "fence_vbox", "fence_virsh", "fence_virt", "fence_vmware",
            "fence_vmware_rest", "fence_vmware_soap", "fence_vmware_vcloud", "fence_xvm");
    /** The clients of fence_virtd. */
    private static final Set<String> ASK_VIRTD = Set.of("fence_virt", "fence_xvm");
    /** They cut a node off from its storage or from a network, and leave it running. */
    private static final Set<String> LEAVE_RUNNING = Set.of("fence_aws_vpc_net", "fence_brocade", "fence_cisco_mds",
            "fence_compute", "fence_gnbd", "fence_ifmib", "fence_mcdata", "fence_mpath", "fence_sanbox2", "fence_scsi",
            "fence_vixel");

    /** They switch an outlet, so a machine that they call off has no power, and has lost its memory. */
    private static final Set<String> SWITCH_OUTLETS = Set.of("fence_apc", "fence_apc_snmp", "fence_cdu",
            "fence_cyberpower_ssh", "fence_eaton_snmp", "fence_eaton_ssh", "fence_emerson", "fence_eps", "fence_ipdu",
            "fence_lindypdu", "fence_netio", "fence_raritan", "fence_raritan_px3", "fence_tripplite_snmp", "fence_wti");
    /** The agents of management boards. */
    private static final Pattern BOARD = Pattern.compile(
            "fence_(ipmilan|ipmilanplus|ilo[0-9]?(_ssh|_mp)?|idrac|imm|drac|redfish|amt|amt_ws|rsa|rsb|irmc|alom)");
    /** Further agents that switch a machine: those of blade chassis and hypervisors. */
    private static final Set<String> SWITCH_MACHINES = Set.of("fence_bladecenter", "fence_cisco_ucs", "fence_drac5",
            "fence_hpblade", "fence_ibmblade", "fence_lpar", "fence_rhevm");

    public FenceDevice {
        own = List.copyOf(own);
        shared = List.copyOf(shared);
    }

    /** The agent's name without its directory. */
    public String agentName() {
        return agent.substring(agent.lastIndexOf('/') + 1);
    }

    /** Whether the agent is known to report a suspended machine as off. */
    public boolean callsSuspendedOff() {
        return CALL_SUSPENDED_OFF.contains(agentName());
    }

    /**
     * Whether the agent is a client of fence_virtd. Its {@code off} does not tell whether the machine ran. Its
     * {@code reboot} resumes nothing, and is the only action that brings a transient machine back.
     */
    public boolean asksVirtd() {
        return ASK_VIRTD.contains(agentName());
    }

    /** Whether the agent is known to cut the mains. A management board also says "off" of a machine that sleeps. */
    public boolean switchesOutlet() {
        return SWITCH_OUTLETS.contains(agentName());
    }

    /** Whether a node is known to keep running when this has fenced it. */
    public boolean leavesRunning() {
        return LEAVE_RUNNING.contains(agentName()) || setting("network_fencing").isPresent()
                || setting("network-fencing").isPresent();
    }

    /** Whether the agent talks to a management board, whose address decides which machine it switches off. */
    public boolean isBoard() {
        return BOARD.matcher(agentName()).matches();
    }

    /**
     * Whether it only cuts a node's access. Unless the agent is known to switch power, that follows from the old action
     * {@code disable}, or from a use in {@code <unfence>}: a node that undoes a fencing by itself must be running.
     *
     * @param unfence the node's devices of {@code <unfence>}
     */
    public boolean onlyCutsAccess(List<FenceDevice> unfence) {
        boolean disables = setting("action").or(() -> setting("option")).filter("disable"::equalsIgnoreCase)
                .isPresent();
        return leavesRunning() || !switchesPower() && (disables || isAmong(unfence));
    }

    /** Whether the agent is known to switch a machine or its outlet. */
    public boolean switchesPower() {
        return switchesOutlet() || callsSuspendedOff() || isBoard() || SWITCH_MACHINES.contains(agentName());
    }

    /** Whether one of these is a use of the same device. */
    public boolean isAmong(List<FenceDevice> uses) {
        return uses.stream().anyMatch(use -> use.name().equals(name));
    }

    /** Whether the agent switches nothing, and only waits for a message from the node's crash kernel. */
    public boolean onlyListens() {
        return agentName().equals("fence_kdump");
    }

    /** Whether the agent switches nothing, and only lets its method fail on a node that should not fence. */
    public boolean isHeuristic() {
        return agentName().startsWith("fence_heuristics_");
    }

    /** Whether a node has no access to its disks until {@code unfence} has registered its key with them. */
    public boolean needsUnfencing() {
        return List.of("fence_mpath", "fence_scsi").contains(agentName());
    }

    /** Whether the agent is {@linkplain PacemakerRedirect Pacemaker's}, and so fences nothing. */
    public boolean needsPacemaker() {
        return PacemakerRedirect.isAgent(agent);
    }

    /** This use without its action: equal for the two elements that switch one outlet off and on. */
    public FenceDevice plug() {
        return new FenceDevice(name, agent, own.stream()
                .filter(setting -> !List.of("action", "option").contains(setting.name())).toList(), shared);
    }

    /** The host that the agent connects to, if a parameter names it as such. */
    public Optional<String> address() {
        return ADDRESS_PARAMETERS.stream().flatMap(parameter -> setting(parameter).stream()).findFirst();
    }

    /** A setting as the agent sees it: of two alike the last counts, so that the shared one wins (fenced(8)). */
    public Optional<String> setting(String wanted) {
        return shared.reversed().stream().filter(s -> s.name().equals(wanted)).findFirst()
                .or(() -> own.reversed().stream().filter(s -> s.name().equals(wanted)).findFirst())
                .map(Setting::value);
    }
}

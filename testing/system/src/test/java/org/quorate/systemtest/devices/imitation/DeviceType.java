package org.quorate.systemtest.devices.imitation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The imitated devices, each with its real agent and the parameters that the agent needs. */
public enum DeviceType {
    /** A board for each node. */
    IPMI("fence_ipmilan", IpmiFront::start, "ipmi_sim", "ipmitool"),
    /** A board for each node. */
    REDFISH("fence_redfish", RedfishFront::start, "openssl"),
    /** One management module for all nodes. */
    BLADECENTER("fence_bladecenter", (device, _) -> TelnetFront.start(device), "/usr/bin/telnet"),
    /** One server for all nodes. */
    VCENTER("fence_vmware_rest", VcenterFront::start, "openssl"),
    /** One strip for all nodes. */
    POWER_STRIP("fence_apc_snmp", SnmpFront::start, "/usr/sbin/snmpd", "snmpget");

    private final String agent;
    private final Front front;
    private final String[] programs;

    private interface Front {
        void start(Device device, Path folder) throws IOException;
    }

    DeviceType(String agent, Front front, String... programs) {
        this.agent = agent;
        this.front = front;
        this.programs = programs;
    }

    /** The name of the agent. */
    public String agent() {
        return agent;
    }

    /** The agent's parameters that all nodes share, as {@code KEY=VALUE}. No timeout is among them. */
    public List<String> sharedParameters() {
        String user = "username=" + Device.USER;
        String password = "password=" + Device.PASSWORD;
        String address = "ip=" + address(1);
        return switch (this) {
            // Without a cipher, ipmitool asks for the list of them, and waits in vain for ipmi_sim to answer.
            case IPMI -> List.of(user, password, "lanplus=1", "cipher=3");
            case REDFISH -> List.of(user, password, "ssl_insecure=1");
            case BLADECENTER -> List.of(address, user, password, "ipport=" + TelnetFront.PORT);
            case VCENTER -> List.of(address, user, password, "ssl_insecure=1");
            case POWER_STRIP -> List.of(address, "community=" + Device.PASSWORD);
        };
    }

    /** The agent's parameter that selects the blade in a bay. */
    public String parameterOf(int bay) {
        return switch (this) {
            case IPMI, REDFISH -> "ip=" + address(bay);
            case BLADECENTER, POWER_STRIP -> "plug=" + bay;
            case VCENTER -> "plug=am" + bay;
        };
    }

    /** The address of the device that switches a bay, on the cluster network. */
    String address(int bay) {
        return "192.168.110." + (this == IPMI || this == REDFISH ? 120 + bay : 120);
    }

    /** The programs that the device and its agent run. */
    String[] programs() {
        return programs.clone();
    }

    void start(Device device, Path folder) throws IOException {
        front.start(device, folder);
    }
}

package org.quorate.rgmanager.core;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.agents.OcfName;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.rgmanager.core.tree.Xml;

/** A small set of agents, and configurations that use them. */
public final class Fixture {
    private static final String SERVICE = """
            <resource-agent name="service"><parameters>
              <parameter name="name" primary="1" unique="1" required="1"/>
              <parameter name="domain"/><parameter name="autostart"><content default="1"/></parameter>
              <parameter name="exclusive"><content default="0"/></parameter>
              <parameter name="recovery"><content default="restart"/></parameter>
              <parameter name="depend"/><parameter name="depend_mode"><content default="hard"/></parameter>
              <parameter name="nfslock"/><parameter name="priority"><content default="0"/></parameter>
              <parameter name="max_restarts"><content default="0"/></parameter>
              <parameter name="restart_expire_time"><content default="0"/></parameter></parameters>
              <actions><action name="start" timeout="5"/><action name="stop" timeout="5"/></actions>
              <special tag="rgmanager"><attributes maxinstances="1"/>
                <child type="ip" start="7" stop="2"/><child type="script" start="9" stop="1"/></special>
            </resource-agent>""";
    private static final String IP = """
            <resource-agent name="ip"><parameters>
              <parameter name="address" primary="1" unique="1"/><parameter name="self_fence"/></parameters>
              <actions><action name="start" timeout="20"/><action name="stop" timeout="20"/>
                <action name="status" timeout="20" interval="5"/></actions>
              <special tag="rgmanager"><attributes probe="1"/></special></resource-agent>""";
    private static final String FS = """
            <resource-agent name="fs"><parameters>
              <parameter name="name" primary="1"/><parameter name="device" unique="1"/></parameters>
              <actions><action name="start" timeout="20"/><action name="stop" timeout="20"/>
                <action name="status" timeout="20" interval="5"/></actions>
              <special tag="rgmanager"><attributes probe="1"/></special></resource-agent>""";
    private static final String SCRIPT = """
            <resource-agent name="script"><parameters>
              <parameter name="name" primary="1" unique="1"/></parameters>
              <actions><action name="start" timeout="0"/><action name="stop" timeout="0"/>
                <action name="status" timeout="0" interval="5"/></actions></resource-agent>""";
    private static final String VM = """
            <resource-agent name="vm"><parameters>
              <parameter name="name" primary="1"/><parameter name="domain"/>
              <parameter name="recovery"><content default="restart"/></parameter></parameters>
              <actions><action name="start" timeout="300"/><action name="stop" timeout="120"/>
                <action name="status" timeout="10" interval="5"/><action name="migrate" timeout="60"/></actions>
              <special tag="rgmanager"><attributes maxinstances="1" probe="1"/></special></resource-agent>""";

    private static final String DB = """
            <resource-agent name="db"><parameters>
              <parameter name="name" primary="1"/><parameter name="port"/></parameters>
              <actions><action name="start" timeout="3600"/><action name="stop" timeout="20"/>
                <action name="promote" timeout="20"/><action name="demote" timeout="20"/>
                <action name="notify" timeout="200"/>
                <action name="status" timeout="20" interval="5"/></actions></resource-agent>""";

    private static final String WEB = """
            <resource-agent name="Web"><version>1.1</version><parameters>
              <parameter name="port"/><parameter name="workers" reloadable="1"/></parameters>
              <actions><action name="reload-agent" timeout="20"/></actions></resource-agent>""";
    private static final String FILESYSTEM = """
            <resource-agent name="Filesystem"><version>1.1</version><parameters><parameter name="device"/>
              <parameter name="directory"/><parameter name="fstype"/></parameters></resource-agent>""";
    private static final ResourceRules RULES = readRules();

    private Fixture() {}

    public static ResourceRules rules() {
        return RULES;
    }

    private static ResourceRules readRules() {
        var reader = new ResourceRules.Reader();
        reader.add("service.sh", Xml.parse(SERVICE));
        reader.add("ip.sh", Xml.parse(IP));
        reader.add("fs.sh", Xml.parse(FS));
        reader.add("script.sh", Xml.parse(SCRIPT));
        reader.add("vm.sh", Xml.parse(VM));
        reader.add("db.sh", Xml.parse(DB));
        reader.add("quietdb.sh", Xml.parse(DB.replace("\"db\"", "\"quietdb\"").replace("</actions>",
                "</actions><special tag='rgmanager'><attributes quiet_demote='1'/></special>")));
        reader.add("postgres.sh", Xml.parse(DB.replace("\"db\"", "\"postgres\"").replace("</parameters>",
                "<parameter name='never_primary'/><parameter name='never_synchronous'/></parameters>")));
        reader.addOcf(new OcfName("test", "Web"), "/test/Web", Optional.of(Xml.parse(WEB)), List.of());
        reader.addOcf(new OcfName("heartbeat", "Filesystem"), "/heartbeat/Filesystem",
                Optional.of(Xml.parse(FILESYSTEM)), List.of());
        return reader.rules();
    }

    /** A configuration with nodes n1 to nN and this text below {@code rm}. */
    public static ServiceConfiguration configuration(int nodes, String rm) {
        return configuration(1, nodes, rm);
    }

    /** The same, of any version. */
    public static ServiceConfiguration configuration(int version, int nodes, String rm) {
        return configuration(version, nodes, "", rm);
    }

    /** The same, with attributes of {@code rm}. */
    public static ServiceConfiguration configuration(int version, int nodes, String attributes, String rm) {
        return maintained(version, nodes, attributes, rm);
    }

    /** The same, with these nodes in maintenance. */
    public static ServiceConfiguration maintained(int version, int nodes, String attributes, String rm,
            int... maintained) {
        return drained(version, nodes, attributes, rm, "1", maintained);
    }

    /** The same, with this value of their attribute {@code maintenance}. */
    static ServiceConfiguration drained(int version, int nodes, String attributes, String rm, String kind,
            int... maintained) {
        var text = new StringBuilder("<cluster name=\"test\" config_version=\"" + version + "\"><clusternodes>");
        for (int id = 1; id <= nodes; id++) {
            text.append("<clusternode name=\"n").append(id).append("\" nodeid=\"").append(id).append("\"");
            int node = id;
            text.append(" capacity=\"memory=8G\"");
            text.append(IntStream.of(maintained).anyMatch(n -> n == node) ? " maintenance=\"" + kind + "\"/>" : "/>");
        }
        text.append("</clusternodes><rm ").append(attributes).append(">").append(rm).append("</rm></cluster>");
        return ServiceConfiguration.read(Xml.config(text.toString()), rules());
    }
}

package org.quorate.systemtest.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;

/** The batches that the luci of RHEL 6 sends in the life of a cluster, on a machine that really reboots. */
@Tag("installed")
@Tag("nightly")
@Tag("part-nodes")
class OldLuciTest {
    /** As that luci does: TLS 1.2 without ALPN, and a reply ends where it is well-formed. */
    private static final String CLIENT = """
            import socket, ssl, sys
            from xml.dom import minidom
            from xml.parsers.expat import ExpatError
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            tls.check_hostname, tls.verify_mode, tls.maximum_version = False, ssl.CERT_NONE, ssl.TLSVersion.TLSv1_2
            tls.load_cert_chain('/etc/old.pem')
            link = tls.wrap_socket(socket.create_connection(('127.0.0.1', 11111)))
            def read(text=b''):
                try:
                    return minidom.parseString(text).toxml()
                except ExpatError:
                    return read(text + (link.recv(65536) or sys.exit('closed')))
            read()
            link.sendall(sys.argv[1].encode())
            print(read())
            """;
    private static final String SETS = "<set name='Cluster Base'/><set name='Cluster Service Manager'/>";
    private static final String CONF = """
            <cluster config_version="%d" name="old">
            <clusternodes><clusternode name="amcluster1" nodeid="1"/></clusternodes><cman/><fencedevices/><rm>%s</rm>
            </cluster>""";

    private Machines machines;
    private Blade node;

    @Test
    void createsOperatesAndDeletesACluster(@TempDir Path folder) throws Exception {
        Needs.programs("python3", "openssl", "systemctl");
        try (var booted = Machines.boot(folder, 1)) {
            machines = booted;
            node = machines.machine(1);
            machines.install(Build.TREE, node);
            machines.sh(node, "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=old -keyout - >/etc/old.pem"
                    + " && ricci_admin trust /etc/old.pem && /etc/init.d/ricci start");
            assertThat(request("function='list_modules'", "")).as("without -L").doesNotContain("<ricci");
            machines.sh(node, "echo RICCI_OPTS=-L > /etc/default/ricci && /etc/init.d/ricci restart");
            createAcrossAReboot();
            operateAService();
            stopAndPurge();
            machines.sh(node, "touch /run/before");
            request("function='force_reboot'", "");
            awaitReboot();
        }
    }

    private void createAcrossAReboot() {
        assertThat(run(call("service", "enable", list("services", "<service name='cman'/><service name='ricci'/>"))))
                .contains("6.10 (Santiago)");
        assertThat(atBoot()).isEqualTo("enabled\nenabled\n");
        machines.sh(node, "touch /run/before");
        String id = request("function='process_batch' async='true'", "<batch>"
                + call("rpm", "install", value("upgrade", false) + list("sets", SETS))
                + call("service", "disable", list("services", SETS)) + call("reboot", "reboot_now", "")
                + store(1, "") + call("rpm", "install", "")
                + call("cluster", "start_node", value("cluster_startup", true)) + "</batch>")
                .replaceAll("(?s).*batch_id=\"(\\d+).*", "$1");
        awaitReboot();
        assertThat(atBoot()).isEqualTo("disabled\nenabled\n");
        machines.sh(node, "test ! -e /etc/cluster/cluster.conf && /etc/init.d/ricci start");
        machines.await("the rest of the batch",
                () -> request("function='batch_report' batch_id='" + id + "'", "").contains(id + "\" status=\"0\""));
        assertThat(run(call("service", "query", list("search", "<service name='cman'/><service name='clvmd'/>"))))
                .contains("name=\"cman\" enabled=\"true\" running=\"true\"");
    }

    private void operateAService() {
        run(store(2, "<service name='web'><script name='web' file='/etc/init.d/worker-web'/></service>"));
        run(call("cluster", "set_cluster_version", value("version", 2)));
        machines.await("the service", () -> run(call("cluster", "status", "")).contains("running=\"true\""));
        String web = value("servicename", "web");
        run(call("cluster", "stop_service", web));
        assertThat(machines.running()).isEmpty();
        run(call("cluster", "start_service", web + value("nodename", "amcluster1")));
        var first = machines.process(node);
        run(call("cluster", "restart_service", web));
        assertThat(machines.process(node)).isPresent().isNotEqualTo(first);
        assertThat(run(call("log", "get", value("age", 18_000) + list("tags", "")))).contains("domain=\"rgmanager\"");
        assertThat(run(call("cluster", "virt_guest", ""))).contains("name=\"virt_guest\" type=\"boolean\" value=\""
                + node.run("grep", "-qw", "hypervisor", "/proc/cpuinfo").success());
    }

    private void stopAndPurge() {
        run(call("cluster", "stop_node",
                value("cluster_shutdown", true) + value("purge_conf", true) + value("disable_services", true)));
        assertThat(machines.running()).isEmpty();
        assertThat(machines.sh(node, "ls /etc/cluster")).doesNotContain("cluster.conf", "authkey");
        assertThat(atBoot()).isEqualTo("disabled\nenabled\n");
    }

    private String atBoot() {
        return node.run("systemctl", "is-enabled", "quorate.target", "ricci").out();
    }

    private void awaitReboot() {
        machines.await("the reboot", () -> node.run("test", "!", "-e", "/run/before").success());
    }

    private String run(String calls) {
        String reply = request("function='process_batch' async='false'", "<batch>" + calls + "</batch>");
        assertThat(reply).containsPattern("<batch [^>]*status=\"0\"");
        return reply;
    }

    private String request(String attributes, String content) {
        return node.run(Duration.ofMinutes(2), "python3", "-c", CLIENT,
                "<?xml version='1.0' ?><ricci version='1.0' " + attributes + ">" + content + "</ricci>").out();
    }

    private static String store(int version, String services) {
        return call("cluster", "set_cluster.conf", value("propagate", false) + "<var name='cluster.conf' type='xml'>"
                + CONF.formatted(version, services) + "</var>");
    }

    private static String call(String module, String function, String variables) {
        return "<module name='" + module + "'><request API_version='1.0'><function_call name='" + function + "'>"
                + variables + "</function_call></request></module>";
    }

    private static String value(String name, Object value) {
        return "<var mutable='false' name='" + name + "' value='" + value + "'/>";
    }

    private static String list(String name, String entries) {
        return "<var mutable='false' name='" + name + "' type='list_xml'>" + entries + "</var>";
    }
}

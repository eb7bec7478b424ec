package org.quorate.tools.pacemaker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.tools.pacemaker.CibText.app;
import static org.quorate.tools.pacemaker.CibText.cloned;
import static org.quorate.tools.pacemaker.CibText.meta;
import static org.quorate.tools.pacemaker.CibText.order;
import static org.quorate.tools.pacemaker.CibText.parameters;
import static org.quorate.tools.pacemaker.CibText.primitive;
import static org.quorate.tools.pacemaker.CibText.promotable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.agents.OcfFolder;
import org.quorate.config.xml.ClusterFile;

/** How single primitives and their operations are converted. */
class ResourcesTest {
    private static String operations(String... attributes) {
        return "<operations><op " + String.join("/><op ", attributes) + "/></operations>";
    }

    private static List<String> actions(CibText cib) {
        return cib.imported().elements("action").stream().map(line -> line.substring("action name=".length())).toList();
    }

    @ParameterizedTest
    @CsvSource({"lsb:httpd, script name=a file=/etc/init.d/httpd", "lsb:/opt/run, script name=a file=/opt/run",
        "systemd:pg@15-main, systemd name=a unit=pg@15-main.service", "systemd:x.mount, systemd name=a unit=x.mount",
        "service:nginx, systemd name=a unit=nginx.service", "ocf:me:app, ocf name=a provider=me type=app"})
    void convertsEachClass(String agent, String element) {
        assertThat(CibText.of(primitive("a", agent)).imported().elements("script", "systemd", "ocf").getFirst())
                .startsWith(element + " [");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            heartbeat:IPaddr;      1=10.0.0.9;                    IPaddr ip=10.0.0.9
            ocf:heartbeat:IPaddr2; 1=10.0.0.9/24/eth1;            IPaddr2 ip=10.0.0.9 cidr_netmask=24 nic=eth1
            heartbeat:IPaddr;      1=10.0.0.9/8/10.1.1.1;         IPaddr ip=10.0.0.9 cidr_netmask=8 broadcast=10.1.1.1
            heartbeat:Filesystem;  2=/srv|1=/dev/sdb;             Filesystem device=/dev/sdb directory=/srv
            ocf:heartbeat:LVM;     1=old|volgrpname=new;          LVM volgrpname=new
            ocf:heartbeat:LVM;     1=vg|2=more;                   LVM parameter.1=vg parameter.2=more
            ocf:test:LVM;          1=vg;                          LVM parameter.1=vg
            """)
    void numberedParametersGetTheNamesThatHeartbeatsScriptsGaveThem(String agent, String given, String written) {
        var result = CibText.of(primitive("r", agent, parameters(given))).imported();
        assertThat(result.elements("ocf")).singleElement().asString().contains(" type=" + written + " [");
        assertThat(result.kinds("r")).containsExactly("approximated");
    }

    @Test
    void keepsValuesAsTheyAreAndRenamesParametersThatAreOurs() {
        assertThat(CibText.of(app("a", parameters("name=n|type=t|x=&lt;&amp;&quot;&#10;&#9; é --"))).imported()
                .elements("ocf").getFirst()).contains("type=app parameter_name=n parameter_type=t x=<&\"\n\t é -- [");
    }

    @Test
    void resolvesTemplatesReferencesAndTheScoresOfSets() {
        var cib = CibText.of("<template id='t' class='ocf' provider='test' type='app'>"
                + parameters("x=template|y=template")
                + operations("name='start' timeout='1'", "name='stop' timeout='2'") + "</template>",
                app("other", "<instance_attributes id='shared' score='5'><nvpair id='v' name='z' value='high'/>"
                        + "</instance_attributes>"),
                "<primitive id='a' template='t'>" + parameters("x=own|z=low") + "<instance_attributes id-ref='shared'/>"
                        + "<instance_attributes><nvpair id-ref='v' name='w'/></instance_attributes>"
                        + operations("name='start' timeout='3'") + "</primitive>");
        assertThat(cib.imported().elements("ocf").getLast()).startsWith("ocf name=a provider=test type=app z=high x=own"
                + " w=high y=template [action name=start timeout=3s] [action name=stop timeout=2s]");
    }

    @ParameterizedTest
    @CsvSource({"20, 20s", "1500ms, 2s", "1ms, 1s", "2min, 120s", "1H, 3600s", "PT1M30S, 90s"})
    void readsPacemakersDurations(String written, String seconds) {
        assertThat(actions(CibText.of(app("a", operations("name='monitor' interval='" + written + "'")))))
                .containsExactly("monitor interval=" + seconds);
    }

    @Test
    void appliesTheDefaultTimeoutAndKeepsDeeperChecks() {
        assertThat(actions(CibText.of(app("a", "<operations><op name='monitor' interval='300'>"
                + parameters("OCF_CHECK_LEVEL=20")
                + "</op><op name='monitor' interval='30' timeout='5'/></operations>"))
                .section("<op_defaults>" + meta("timeout=90") + "</op_defaults>")))
                .containsExactly("start timeout=90s", "stop timeout=90s", "monitor interval=30s timeout=5s",
                        "monitor depth=20 interval=300s timeout=90s");
    }

    @Test
    void doesNotCheckWhatPacemakerDidNotCheck() {
        assertThat(actions(CibText.of(app("a"), app("b", operations("name='monitor' interval='9' enabled='false'")))))
                .containsExactly("monitor interval=0", "monitor interval=0");
    }

    @Test
    void pollsAsOftenAsTheFastestCheck() {
        assertThat(CibText.of(app("a", operations("name='monitor' interval='2'"))).imported().elements("rm").getFirst())
                .startsWith("rm stop_failure=fence keep_orders=1 status_poll_interval=2 ");
    }

    @ParameterizedTest
    @CsvSource({"stop, block, a stop_failure=wait (a)", "stop, fence, a (a)", "monitor, block, a recovery=disable (a)",
        "monitor, fence, a recovery=relocate (a)"})
    void convertsOnFail(String operation, String onFail, String service) {
        assertThat(CibText.of(app("a", operations("name='" + operation + "' interval='30' on-fail='" + onFail + "'")))
                .imported().services()).containsExactly(service);
    }

    @Test
    void aVirtualDomainBecomesAVmThatOthersCanName() {
        var result = CibText.of(primitive("p", "ocf:heartbeat:VirtualDomain",
                parameters("config=/vm/mail.xml|migration_transport=tls")), app("a")).constraints(order("p", "a"))
                .imported();
        assertThat(result.services()).containsExactly("mail xmlfile=/vm/mail.xml migration_uri=qemu+tls://%s/system",
                "a depend=vm:mail (a)");
    }

    @Test
    void aClusterMonThatSendsMailBecomesANotification() {
        var result = CibText.of(primitive("m", "ocf:pacemaker:ClusterMon",
                parameters("extra_options=-T ops@example.org"))).imported();
        assertThat(result.elements("notify")).containsExactly("notify mail=ops@example.org");
        assertThat(result.status()).isZero();
    }

    @Test
    void warnsThatDrbdLosesItsFenceHandler() {
        assertThat(CibText.of(promotable("ms", primitive("r0", "ocf:linbit:drbd"))).imported().err())
                .contains("r0: if drbd.conf has the handler crm-fence-peer");
    }

    static Stream<String> unsupported() {
        return Stream.of("<bundle id='x'>" + app("inner") + "</bundle>",
                primitive("x", "ocf:pacemaker:remote"), primitive("x", "ocf:pacemaker:o2cb"),
                primitive("x", "ocf:pacemaker:ClusterMon"), primitive("x", "upstart:job"), primitive("x", "ocf:..:sh"),
                promotable("x", meta("globally-unique=true|clone-node-max=2"), app("inner")),
                cloned("x", meta("clone-node-max=2"), primitive("a", "ocf:heartbeat:IPaddr2", parameters("ip=1.1"))),
                primitive("x", "heartbeat:drbddisk", parameters("1=r0")), app("x", parameters("parameter.1=a")),
                cloned("c", meta("globally-unique=true"), primitive("x", "ocf:heartbeat:IPaddr2", parameters("ip=a"))),
                promotable("x", meta("master-max=2"), app("inner")),
                cloned("c", primitive("x", "ocf:heartbeat:Filesystem", parameters("fstype=ext4"))),
                app("x", parameters("ref=1")), app("x", parameters("two words=1")), app("x", parameters("key=lrm://")),
                app("x", parameters("long=" + "x".repeat(ClusterFile.LONGEST_ATTRIBUTE + 1))),
                app("x", "<instance_attributes><rule/></instance_attributes>"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("unsupported")
    void leavesOutWhatCannotRun(String resource) {
        var result = CibText.of(resource, app("a")).imported();
        assertThat(result.kinds("x")).containsExactly("left out");
        assertThat(result.services()).containsExactly("a (a)");
    }

    @Test
    void leavesOutWhatAnInstalledAgentRefusesWithoutQuotingItsValues(@TempDir Path root) throws IOException {
        Path agent = Files.createDirectories(root.resolve("resource.d/test")).resolve("app");
        Files.writeString(agent, """
                #!/bin/sh
                echo '<resource-agent name="app"><parameters><parameter name="password" required="1" unique-group="g"/>
                      </parameters><actions><action name="start"/></actions></resource-agent>'
                """);
        Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
        byte[] cib = CibText.of(app("a", parameters("password=hunter2")), app("same", parameters("password=hunter2")),
                app("without")).toString().getBytes(UTF_8);

        var result = Imported.run(new OcfFolder(root), cib, "-").verified(cib);

        assertThat(result.services()).containsExactly("a (a)");
        assertThat(result.err()).contains("needs the parameter password").doesNotContain("hunter2");
    }

    @Test
    void renamesWhatTheSchemaWouldRefuse() {
        String name = "x".repeat(70);
        var result = CibText.of(cloned(name + "1", app("a")), cloned(name + "2", app("a")), app("ü b@1"))
                .constraints(order("ü b@1", name + "2")).options("cluster-name=a very long cluster name").imported();
        assertThat(result.services()).containsExactly(name.substring(26) + " instances=all (a)",
                name.substring(28) + "-2 instances=all depend=service:__b_1 (a-2)", "__b_1 (__b_1)");
        assertThat(result.out()).contains("<cluster name=\"a_very_long_clu\"");
    }
}

package org.quorate.tools.admin.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.xml.Element;
import org.quorate.system.Paths;
import org.quorate.tools.admin.agents.Agents;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.WrongInput;

class ServiceDraftsTest {
    private static final String NODES = "<clusternodes><clusternode name='n1' nodeid='1'/>"
            + "<clusternode name='n2' nodeid='2'/></clusternodes>";
    private static final String RM = """
            <rm>
              <resources><ip address='10.0.0.1'/></resources>
              <!-- the shop -->
              <service name='web'>
                <ip ref='10.0.0.1'>
                  <action name='status' interval='9'/>
                  <script name='app' file='/app'/>
                </ip>
              </service>
            </rm>""";

    @TempDir
    private Path root;

    @BeforeEach
    void installAgents() throws IOException {
        for (String name : List.of("heartbeat/IPaddr2", "heartbeat/Dummy", "pacemaker/Dummy")) {
            Path agent = root.resolve("usr/lib/ocf/resource.d/" + name);
            Files.createDirectories(agent.getParent());
            Files.createFile(agent, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    private static ServiceDrafts of(String rm, String service) {
        return new ServiceDrafts(new Draft(("<cluster name='c' config_version='1'>" + NODES + rm + "</cluster>")
                .getBytes(UTF_8)), service);
    }

    private Draft add(ServiceDrafts drafts, String words) throws WrongInput {
        return add(drafts, words, Optional.empty());
    }

    private Draft add(ServiceDrafts drafts, String words, Optional<ServiceDrafts.Place> place) throws WrongInput {
        var agents = new Agents(new Paths(root));
        return drafts.add(ResourceWords.parse(drafts.service(), List.of(words.split(" ")), agents), place);
    }

    private static String shape(Element element) {
        return element.name() + element.attributes().stream().map(one -> " " + one.name() + "=" + one.value())
                .collect(Collectors.joining()) + (element.children().isEmpty() ? "" : element.children().stream()
                        .map(ServiceDraftsTest::shape).collect(Collectors.joining(", ", " (", ")")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ip address=10.0.0.2 systemd unit=a | (ip address=10.0.0.2 (systemd name=db-systemd unit=a))
        recovery=relocate IPaddr2 name=vip | recovery=relocate (ocf name=vip provider=heartbeat type=IPaddr2)
        ocf:pacemaker:Dummy a=<&"=          | (ocf name=db-Dummy provider=pacemaker type=Dummy a=<&"=)
        script file=a script file=b         | (script name=db-script file=a (script name=db-script-2 file=b))
        postgres primary ip address=1       | (postgres name=db-postgres, primary (ip address=1))
        """)
    void aNewServiceHasItsResourcesNestedInOrder(String words, String expected) throws WrongInput {
        var once = add(of("", "db"), words);

        assertThat(shape(once.names().service("db"))).isEqualTo("service name=db "
                + (words.contains("relocate") ? "" : "max_restarts=2 restart_expire_time=600 ") + expected);
        assertThat(add(new ServiceDrafts(once, "db"), words).bytes()).as("a second time").isEqualTo(once.bytes());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        IPadr2                  | did you mean "IPaddr2"?
        Dummy                   | write ocf:heartbeat:Dummy or ocf:pacemaker:Dummy
        ip address=1 address=2  | "address" is given twice
        ip a;b=1                | is not a valid attribute name
        ip =hunter2             | setting 1 is not KEY=VALUE
        """)
    void wrongWordsAreRefused(String words, String message) {
        assertThatThrownBy(() -> add(of("", "db"), words)).isInstanceOf(WrongInput.class).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        web              | service:web
        'web, q'         | service:web vm:q
        service:web vm:q | service:web vm:q
        my shop          | service:my shop
        """)
    void aDependencyGetsItsType(String typed, String written) throws WrongInput {
        var draft = of(RM.replace("</rm>", "<vm name='q'/><service name='my shop'/><service name='db'/></rm>"), "db")
                .set(Optional.empty(), Map.of("depend", typed));

        assertThat(draft.names().service("db").attribute("depend")).contains(written);
    }

    @Test
    void aReferenceItselfIsStopped() throws WrongInput {
        assertThat(shape(of(RM, "web").stopped("10.0.0.1", true).names().service("web")))
                .contains("ip ref=10.0.0.1 __stopped=1");
    }

    @Test
    void aFurtherResourceStartsLast() throws WrongInput {
        var draft = add(of(RM, "web"), "systemd name=u unit=u");

        assertThat(shape(draft.names().service("web"))).endsWith("script name=app file=/app (systemd name=u unit=u)))");
        assertThat(new String(draft.bytes(), UTF_8)).contains("<!-- the shop -->");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # the service has script s and ip i, of which i starts first
        systemd name=x           |   | false | (script s (systemd x), ip i)
        systemd name=x           | s | true  | (script s, ip i (systemd x))
        fs name=x systemd name=y | i | false | (script s, ip i (fs x (systemd y)))
        fs name=x systemd name=y | i | true  | (fs x (systemd y), script s, ip i)
        ip address=x             | i | true  | (ip x, script s, ip i)
        systemd name=x           | i | true  | (systemd x (ip i, script s))
        """)
    void aResourceStartsAtItsPlace(String words, String other, boolean before, String expected) throws WrongInput {
        var place = Optional.ofNullable(other).map(name -> new ServiceDrafts.Place(name, before));

        var once = add(of("<rm><service name='w'><script name='s'/><ip address='i'/></service></rm>", "w"), words,
                place);

        assertThat(shape(once.names().service("w")).replaceAll("\\w+=", "")).isEqualTo("service w " + expected);
        assertThat(add(new ServiceDrafts(once, "w"), words, place).bytes()).as("again").isEqualTo(once.bytes());
    }

    @Test
    void aPlaceDoesNotMoveAResource() {
        var place = Optional.of(new ServiceDrafts.Place("10.0.0.1", true));

        assertThatThrownBy(() -> add(of(RM, "web"), "script name=app", place)).hasMessageContaining("another place");
    }

    @Test
    void nestedResourcesOutlastTheRemovalOfTheirParent() throws WrongInput {
        assertThat(shape(of(RM, "web").remove(Optional.of("10.0.0.1")).names().service("web")))
                .isEqualTo("service name=web (script name=app file=/app)");
    }

    @Test
    void aSettingOfAReferenceGoesToTheSharedResource() throws WrongInput {
        assertThat(shape(of(RM, "web").set(Optional.of("ip:10.0.0.1"), Map.of("monitor_link", "0")).names().root()))
                .contains("resources (ip address=10.0.0.1 monitor_link=0)");
    }

    @Test
    void aCheckIntervalIsAddedAndThenChanged() throws WrongInput {
        var first = of(RM, "web").checkEvery("app", Duration.ofSeconds(5));

        assertThat(shape(new ServiceDrafts(first, "web").checkEvery("app", Duration.ofMinutes(1)).names().root()))
                .contains("script name=app file=/app (action name=status interval=60))");
    }

    @Test
    void aPreferenceIsAnOrderedDomainThatEndsWithIt() throws WrongInput {
        var first = new ServiceDrafts(of(RM, "web").prefer(List.of("n1")), "web");
        var second = new ServiceDrafts(first.prefer(List.of("n2", "n1")), "web");

        assertThat(shape(second.file().names().root())).contains("service name=web domain=web-preferred",
                "ordered=1 (failoverdomainnode name=n2 priority=1, failoverdomainnode name=n1 priority=2))");
        assertThat(second.prefer(List.of("n2", "n1")).bytes()).isEqualTo(second.file().bytes());
        assertThat(shape(second.prefer(List.of()).names().root())).doesNotContain("web-preferred");
        assertThat(shape(second.remove(Optional.empty()).names().root())).doesNotContain("web");
    }

    @Test
    void mistypedNamesGetASuggestion() {
        assertThatThrownBy(() -> of(RM, "wbe").remove(Optional.empty())).hasMessageEndingWith("did you mean \"web\"?");
        assertThatThrownBy(() -> of(RM, "web").remove(Optional.of("ap"))).hasMessageEndingWith("\"app\"?");
        assertThatThrownBy(() -> of(RM, "web").prefer(List.of("m1"))).hasMessageEndingWith("\"n1\"?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        app | start=2m              | file=/app (action name=start timeout=120))
        app | start=2m start=9      | file=/app (action name=start timeout=9))
        app | status=5 status=9     | file=/app (action name=status depth=0 timeout=9))
        app | status=5 status:10=9  | depth=0 timeout=5, action name=status depth=10 timeout=9))
        ip:10.0.0.1 | stop=9        | ip address=10.0.0.1 (action name=stop timeout=9)
        """)
    void aLimitIsAnActionOfTheDefinition(String resource, String limits, String expected) throws WrongInput {
        var drafts = of(RM, "web");
        for (String limit : limits.split(" ")) {
            drafts = new ServiceDrafts(drafts.limit(resource, ActionLimit.parse(limit)), "web");
        }
        assertThat(shape(drafts.file().names().root())).contains(expected);
    }

    @Test
    void aMistypedDependencyIsCorrected() {
        assertThatThrownBy(() -> of(RM, "web").set(Optional.empty(), Map.of("depend", "wbe")))
                .hasMessageContaining("did you mean \"web\"?");
    }
}

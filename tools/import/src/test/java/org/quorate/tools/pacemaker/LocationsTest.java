package org.quorate.tools.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.tools.pacemaker.CibText.app;
import static org.quorate.tools.pacemaker.CibText.cloned;
import static org.quorate.tools.pacemaker.CibText.group;
import static org.quorate.tools.pacemaker.CibText.location;
import static org.quorate.tools.pacemaker.CibText.meta;
import static org.quorate.tools.pacemaker.CibText.order;
import static org.quorate.tools.pacemaker.CibText.pairs;
import static org.quorate.tools.pacemaker.CibText.parameters;
import static org.quorate.tools.pacemaker.CibText.primitive;
import static org.quorate.tools.pacemaker.CibText.promotable;
import static org.quorate.tools.pacemaker.CibText.rule;
import static org.quorate.tools.pacemaker.CibText.with;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How location constraints become failover domains, checks and {@code require}. */
class LocationsTest {
    private static final String BAN = "score='-INFINITY'";
    private static final String PING = cloned("pings", primitive("ping", "ocf:pacemaker:ping",
            parameters("host_list=g1 g2 g3|multiplier=100|attempts=2")));

    private static List<String> domains(CibText cib) {
        return cib.imported().elements("failoverdomain").stream()
                .map(line -> line.replaceAll("failoverdomain(node)? name=|priority=", "")).toList();
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
            50       | 0        | false | without stickiness it returns
            50       | 49       | false | the score is higher
            50       | 50       | true  | on a tie it stays
            INFINITY | 1000     | false | infinity beats any number
            INFINITY | INFINITY | true  | but not infinity
            """)
    void stickinessDecidesTheFailback(String score, String stickiness, boolean stays, String because) {
        assertThat(domains(CibText.of(app("a", meta("resource-stickiness=" + stickiness)))
                .constraints(location("a", "n2", score)))).as(because)
                .containsExactly("prefer-n2 ordered=1" + (stays ? " nofailback=1" : "") + " [n2 1] [n1 2] [n3 2]");
    }

    @Test
    void theStickinessOfAGroupIsThatOfAllItsMembers() {
        assertThat(domains(CibText.of(group("g", meta("resource-stickiness=30"), app("a"), app("b")))
                .constraints(location("g", "n1", "50"))).getFirst()).contains("nofailback=1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-INFINITY", "-1"})
    void aNegativeScoreRestrictsTheDomainWhichServicesShare(String score) {
        assertThat(domains(CibText.of(app("a"), app("b")).constraints(location("a", "n3", score),
                location("b", "N3", score)))).containsExactly("only-n1-n2 restricted=1 [n1] [n2]");
    }

    @Test
    void anOptInClusterRunsServicesOnlyWhereTheyAreNamed() {
        var cib = CibText.of(app("a"), app("b")).options("symmetric-cluster=false")
                .constraints(location("a", "n2", "0"));
        assertThat(domains(cib)).containsExactly("only-n2 restricted=1 [n2]");
        assertThat(cib.imported().services()).contains("b autostart=0 (b)");
    }

    @Test
    void aFollowerWithoutANodeDoesNotHoldBackItsLeader() {
        assertThat(CibText.of(app("a"), app("b")).options("symmetric-cluster=false")
                .constraints(location("a", "n2", "0"), with("b", "a"), order("a", "b")).imported()
                .services()).containsExactly("a domain=only-n2 (a)", "b with=service:a autostart=0 (b)");
    }

    @Test
    void saysWhenAServiceMayNotGetItsPreferredNode() {
        String cpu = pairs("utilization", "cpu=1");
        var result = CibText.of(cloned("c", app("proxy")), app("a", cpu), app("b", meta("resource-stickiness=100")))
                .node("n1", cpu).options("placement-strategy=utilization")
                .constraints(location("a", "n1", "5"), location("b", "n2", "5"), with("b", "c")).imported();
        assertThat(result.err()).contains("a: it stays away from its preferred node while other services fill that",
                "b may start beside the first instance of c");
    }

    @Test
    void exclusiveDiscoveryBansTheNodesThatItDoesNotName() {
        String exclusive = " resource-discovery='exclusive'/>";
        assertThat(domains(CibText.of(app("a")).constraints(location("a", "n1", "0").replace("/>", exclusive),
                location("a", "n2", "0").replace("/>", exclusive), location("a", "n3", "100"))))
                .containsExactly("only-n1-n2 restricted=1 [n1] [n2]");
    }

    @Test
    void exclusiveDiscoveryByAChangingAttributeOpensNoNode() {
        var result = CibText.of(app("a")).constraints(rule("a", "score='0'", "ready eq 1")
                .replace("rsc='a'", "rsc='a' resource-discovery='exclusive'")).imported();
        assertThat(result.services()).containsExactly("a autostart=0 (a)");
        assertThat(result.kinds("a-rule")).contains("left out");
    }

    @Test
    void aLeaderTakesOverThePreferencesOfFollowersWithInfluence() {
        var cib = CibText.of(app("a"), app("b"), app("c"), app("d", meta("critical=false"))).constraints(with("b", "a"),
                with("c", "b"), with("d", "a"), location("c", "n2", "10"), location("d", "n3", "100"));
        assertThat(cib.imported().services()).startsWith("a domain=prefer-n2 (a)");
    }

    @Test
    void evaluatesRulesOnPermanentAttributes() {
        var cib = CibText.of(app("a")).node("n1", parameters("cores=8")).node("n2", parameters("cores=16"))
                .constraints(rule("a", BAN, "cores not_defined", "cores lt 10"));
        assertThat(domains(cib)).containsExactly("only-n2 restricted=1 [n2]");
        assertThat(cib.imported().kinds("a-rule")).containsExactly("approximated");
    }

    @Test
    void appliesAPatternToAllThatMatch() {
        assertThat(CibText.of(app("web1"), app("webx")).constraints(
                "<rsc_location id='p' rsc-pattern='^web[[:digit:]]$' node='n1' score='-INFINITY'/>").imported()
                .services()).containsExactly("web1 domain=only-n2-n3 (web1)", "webx (webx)");
    }

    @Test
    void cloneMaxBecomesANumberOfInstancesOnAnyAllowedNodes() {
        var cib = CibText.of(cloned("c", meta("clone_max=2"), app("a"))).constraints(location("c", "n3", "5"));
        assertThat(cib.imported().services()).containsExactly("c instances=2 domain=prefer-n3 (a)");
        assertThat(domains(cib)).containsExactly("prefer-n3 ordered=1 nofailback=1 [n3 1] [n1 2] [n2 2]");
    }

    @Test
    void saysThatANodeWhichMustNotBePromotedLosesItsReplica() {
        var cib = CibText.of(promotable("ms", app("a")))
                .constraints(rule("ms", BAN + " role='Master'", "#uname eq n3"));
        assertThat(domains(cib)).containsExactly("only-n1-n2 restricted=1 [n1] [n2]");
        assertThat(cib.imported().err()).contains("NO REPLICA");
    }

    @Test
    void oneServiceOnTheCoordinatorRunsAnywhereButASecondOrItsOppositeCannot() {
        var result = CibText.of(app("not"), app("a"), app("b")).constraints(rule("not", BAN, "#is_dc eq true"),
                rule("a", BAN, "#is_dc eq false"), rule("b", BAN, "#is_dc eq false")).imported();
        assertThat(result.services()).containsExactly("not autostart=0 (not)", "a (a)", "b autostart=0 (b)");
        assertThat(result.kinds("a-rule")).containsExactly("approximated");
    }

    @Test
    void aPingdWithoutHostsChecksThePingNodes() {
        var result = Imported.of(CibText.of(app("a"), cloned("c", primitive("p", "ocf:pacemaker:pingd")))
                .constraints(rule("a", BAN, "pingd lte 0")).toString()
                .replace("</nodes>", "<node id='9' uname='gateway' type='ping'/></nodes>"));
        assertThat(result.elements("check")).singleElement().asString().contains("ping -q -c1 -w3 gateway");
        assertThat(result.services()).containsExactly("a require=pingd (a)");
    }

    @Test
    void ignoresWhatAMoveLeftBehindButNotDrbdsMarkOfStaleData() {
        var result = CibText.of(app("a"), promotable("ms", app("drbd"))).constraints(
                location("a", "n1", "-INFINITY").replace("a-on-n1", "cli-ban-a-on-n1"),
                rule("ms", BAN + " role='Master'", "#uname ne n1").replace("ms-rule", "drbd-fence-by-handler-r0-ms"))
                .imported();
        assertThat(result.kinds("cli-ban-a-on-n1")).containsExactly("ignored");
        assertThat(result.err()).contains("'clusvcadm --ban service:a -m n1'");
        assertThat(result.services()).containsExactly("a (a)", "ms instances=all autostart=0 (drbd primary)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '§', textBlock = """
            pingd lte 0  # pingd            # P g1 || P g2 || P g3
            pingd lt 1   # pingd            # P g1 || P g2 || P g3
            pingd lt 200 # pingd-at-least-2 # n=0; for host in g1 g2 g3; do P $host && n=$((n + 1)); done; test $n -ge 2
            pingd ne 300 # pingd-at-least-3 # P g1 && P g2 && P g3
            """)
    void aPingRuleBecomesACheckOfAsManyHosts(String expression, String name, String program) {
        var result = CibText.of(PING, app("a")).constraints(rule("a", BAN, "pingd not_defined", expression)).imported();
        assertThat(result.services()).containsExactly("a require=" + name + " (a)");
        assertThat(result.elements("check")).containsExactly("check name=" + name + " program="
                + program.replace("P", "ping -q -c1 -w2") + " interval=10 tko=1");
        assertThat(result.status()).isZero();
    }

    @Test
    void aPreferenceForConnectivityBecomesRequireWithANote() {
        var result = CibText.of(PING, app("a")).constraints(rule("a", "score-attribute='pingd'", "pingd defined"))
                .imported();
        assertThat(result.services()).containsExactly("a require=pingd (a)");
        assertThat(result.err()).contains("the preference becomes a must");
    }

    @Test
    void aBanForAnyOfSeveralReasonsBecomesOneRuleForEach() {
        assertThat(CibText.of(PING, app("a")).constraints(rule("a", BAN, "pingd lt 1", "disk ne 1", "#uname eq n3"))
                .imported().services()).containsExactly("a domain=only-n1-n2 require=pingd disk (a)");
    }

    @Test
    void ethmonitorBecomesACheckOfTheCarrier() {
        var result = CibText.of(primitive("e", "ocf:heartbeat:ethmonitor", parameters("interface=eth1")), app("a"))
                .constraints(rule("a", BAN, "ethmonitor-eth1 ne 1")).imported();
        assertThat(result.services()).containsExactly("a require=ethmonitor-eth1 (a)");
        assertThat(result.elements("check").getFirst()).contains("grep -qx 1 /sys/class/net/eth1/carrier");
    }

    @ParameterizedTest
    @ValueSource(strings = {"g1;reboot", "$(id)", "-f g1"})
    void hostsThatAreNoPlainNamesNeverReachAShell(String hosts) {
        var result = CibText.of(primitive("p", "ocf:pacemaker:ping", parameters("host_list=" + hosts))).imported();
        assertThat(result.elements("check")).isEmpty();
        assertThat(result.kinds("p")).containsExactly("left out");
    }

    @ParameterizedTest
    @CsvSource({"100, ignored, a (a)", "-INFINITY, left out, a autostart=0 (a)"})
    void aPingWithoutHostsHoldsBackOnlyWhatMustNotRunWithoutIt(String score, String kind, String service) {
        var result = CibText.of(primitive("p", "ocf:pacemaker:ping"), app("a"))
                .constraints(rule("a", "score='" + score + "'", "pingd not_defined")).imported();
        assertThat(result.kinds("p")).containsExactly("ignored");
        assertThat(result.kinds("a-rule")).containsExactly(kind);
        assertThat(result.services()).containsExactly(service);
    }

    @ParameterizedTest
    @CsvSource({"ready ne 1, a require=ready (a)", "ready not_defined, a require=ready (a)",
        "ready eq 0, a autostart=0 (a)", "ready ne green, a autostart=0 (a)"})
    void requiresAnAgentsAttributeOnlyIfThatMeansTheSame(String expression, String service) {
        assertThat(CibText.of(app("a")).constraints(rule("a", BAN, expression)).imported().services())
                .containsExactly(service);
    }
}

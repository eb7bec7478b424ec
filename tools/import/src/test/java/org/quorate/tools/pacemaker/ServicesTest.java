package org.quorate.tools.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.tools.pacemaker.CibText.app;
import static org.quorate.tools.pacemaker.CibText.cloned;
import static org.quorate.tools.pacemaker.CibText.colocation;
import static org.quorate.tools.pacemaker.CibText.group;
import static org.quorate.tools.pacemaker.CibText.location;
import static org.quorate.tools.pacemaker.CibText.meta;
import static org.quorate.tools.pacemaker.CibText.order;
import static org.quorate.tools.pacemaker.CibText.pairs;
import static org.quorate.tools.pacemaker.CibText.parameters;
import static org.quorate.tools.pacemaker.CibText.primitive;
import static org.quorate.tools.pacemaker.CibText.promotable;
import static org.quorate.tools.pacemaker.CibText.rule;
import static org.quorate.tools.pacemaker.CibText.set;
import static org.quorate.tools.pacemaker.CibText.with;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.testing.SourceTree;

/** How groups, clones, orders and colocations become services and the rules between them. */
class ServicesTest {
    private static final String DRBD = promotable("ms", app("drbd"));

    @Test
    void nestsAGroupInItsOrder() {
        assertThat(CibText.of(group("g", app("a"), primitive("b", "lsb:b"), app("c"))).imported().services())
                .containsExactly("g (a(b(c)))");
    }

    @Test
    void mergesWhatIsColocatedAndOrdered() {
        var result = CibText.of(app("web"), group("g", app("a"), app("b")), app("disk"))
                .constraints(with("web", "g"), order("g", "web"), with("disk", "g"), order("g:stop", "disk:stop"))
                .imported();
        assertThat(result.services()).containsExactly("g (disk(a(b(web))))");
        assertThat(result.status()).isZero();
    }

    @Test
    void ordersAResourceBetweenTwoMembersOfAGroup() {
        assertThat(CibText.of(group("g", app("a"), app("b")), app("x"))
                .constraints(with("x", "g"), order("a", "x"), order("x", "b")).imported().services())
                .containsExactly("g (a(x(b)))");
    }

    @Test
    void givesAServiceOneChildBecauseSeveralWouldStartByType() {
        assertThat(CibText.of(group("g", meta("ordered=false"), app("a"), primitive("b", "lsb:b"), app("c")))
                .imported().services()).containsExactly("g (a(b c))");
    }

    @Test
    void keepsServicesSeparateThatAreOnlyOrderedOrOnlyColocated() {
        var result = CibText.of(app("a"), app("b"), app("c")).constraints(order("a", "b"), with("c", "a")).imported();
        assertThat(result.services()).containsExactly("a (a)", "b depend=service:a (b)", "c with=service:a (c)");
        assertThat(result.kinds("a-then-b")).isEmpty();
        assertThat(result.kinds("c-with-a")).containsExactly("approximated");
    }

    @Test
    void anAsymmetricalOrderIsASoftDependency() {
        assertThat(CibText.of(app("a"), app("b")).constraints(order("a", "b", "symmetrical='false'")).imported()
                .services()).contains("b depend=service:a depend_mode=soft (b)");
    }

    @Test
    void ignoresPreferencesBetweenServices() {
        var result = CibText.of(app("a"), app("b"))
                .constraints(order("a", "b", "kind='Optional'"), colocation("b", "a", "100")).imported();
        assertThat(result.services()).containsExactly("a (a)", "b (b)");
        assertThat(result.kinds("a-then-b")).containsExactly("ignored");
        assertThat(result.kinds("b-with-a")).containsExactly("ignored");
        assertThat(result.status()).isZero();
    }

    @Test
    void dividesAGroupAtItsFirstStoppedMember() {
        assertThat(CibText.of(group("g", app("a"), app("b", meta("target_role=stopped")), app("c"))).imported()
                .services()).containsExactly("g (a)", "b with=service:g autostart=0 (b(c))");
    }

    @Test
    void putsWhatFollowsThePromotedRoleIntoThePrimary() {
        assertThat(CibText.of(app("ip"), "<master id='ms'>" + app("drbd") + "</master>", app("fs"))
                .constraints(with("fs", "ms:Master"), order("ms:promote", "fs:start"), with("ip", "fs"),
                        order("fs", "ip")).imported().services())
                .containsExactly("ms instances=all (drbd primary(fs(ip)))");
    }

    @Test
    void printsTheExampleOfTheGuide() throws IOException {
        String check = "<operations><op name='monitor' interval='%d'/></operations>";
        String out = CibText.of(promotable("drbd-clone", primitive("drbd", "ocf:linbit:drbd",
                        parameters("drbd_resource=r0"), check.formatted(20))),
                group("nfs", primitive("data", "ocf:heartbeat:Filesystem",
                        parameters("device=/dev/drbd0|directory=/srv|fstype=xfs"), check.formatted(20)),
                        primitive("vip", "ocf:heartbeat:IPaddr2", parameters("ip=192.168.100.30"),
                                check.formatted(10))))
                .constraints(with("nfs", "drbd-clone:Promoted"), order("drbd-clone:promote", "nfs:start"))
                .section("<rsc_defaults>" + meta("migration-threshold=3") + "</rsc_defaults>").imported().out();
        String service = out.substring(out.indexOf("    <!-- From"), out.indexOf("  </rm>")).indent(-4);
        assertThat(Files.readString(SourceTree.at("docs/pacemaker.md"))).contains(service);
    }

    @Test
    void mergesClonesThatArePromotedTogether() {
        assertThat(CibText.of(DRBD, promotable("ms2", app("drbd2")), app("fs"))
                .constraints(with("fs", "ms:Promoted"), with("fs", "ms2:Promoted")).imported().services())
                .containsExactly("ms instances=all (drbd(drbd2) primary(fs))");
    }

    @Test
    void keepsOutOfAPrimaryWhatWaitsForAnother() {
        var result = CibText.of(DRBD, promotable("db", app("pg")), group("g", app("fs"), app("web")))
                .constraints(with("g", "ms:Promoted"), order("db:promote", "web:start")).imported();
        assertThat(result.services()).containsExactly("ms instances=all (drbd primary(fs))",
                "db instances=all (pg primary)", "g with=service:ms depend=service:db (web)");
        assertThat(result.status()).isZero();
    }

    @Test
    void keepsOutOfAPrimaryWhatAnotherCloneWaitsFor() {
        assertThat(CibText.of(DRBD, group("g", app("fs"), app("nfs")), cloned("mounts", app("mount")))
                .constraints(with("g", "ms:Promoted"), order("g", "mounts")).imported().services())
                .containsExactly("ms instances=all (drbd primary(fs))", "g with=service:ms (nfs)",
                        "mounts instances=all depend=service:g (mount)");
    }

    @Test
    void acceptsTheStopOrderThatPafRecommends() {
        var result = CibText.of(DRBD, app("ip")).constraints(with("ip", "ms:Promoted"),
                order("ms:demote", "ip:stop", "symmetrical='false'")).imported();
        assertThat(result.kinds("ms-then-ip")).containsExactly("approximated");
    }

    @Test
    void aPrimaryFollowsWhatItsPromotionWaitsFor() {
        assertThat(CibText.of(DRBD, app("ip")).constraints(with("ms:Promoted", "ip"), order("ip:start", "ms:promote"))
                .imported().services()).containsExactly("ms instances=all with=service:ip (drbd primary)", "ip (ip)");
    }

    @Test
    void aPreferenceForThePromotedRoleBecomesAMust() {
        var result = CibText.of(DRBD, app("ip")).constraints(colocation("ip", "ms:Promoted", "2000")).imported();
        assertThat(result.services()).containsExactly("ms instances=all (drbd primary(ip))");
        assertThat(result.kinds("ip-with-ms")).containsExactly("approximated");
    }

    @Test
    void clonesStaySeparateServices() {
        assertThat(CibText.of(cloned("c1", app("a")), cloned("c2", group("g", app("b"), app("c"))), app("ip"))
                .constraints(with("c2", "c1"), order("c1", "c2"), with("ip", "c2"), order("c2", "ip")).imported()
                .services()).containsExactly("c1 instances=all (a)", "c2 instances=all with=service:c1 (b(c))",
                        "ip with=service:c2 (ip)");
    }

    @Test
    void aCloneThatCanHaveOnlyOneInstanceIsAnOrdinaryService() {
        assertThat(CibText.of(app("a"), cloned("c", app("b")), cloned("one", meta("clone-max=1"), app("d")))
                .constraints(with("c", "a")).imported().services())
                .containsExactly("a (a)", "c with=service:a (b)", "one (d)");
    }

    @Test
    void aUniqueCloneWithOneInstanceOnEachNodeKeepsItsNumbersBelowCloneMax() {
        var result = CibText.of(cloned("c", meta("globally-unique=true|clone-max=2"), app("a"))).imported();
        assertThat(result.services()).containsExactly("c instances=all domain=only-n1-n2 (a)");
        assertThat(result.err()).contains("a lost instance is not taken over");
    }

    @Test
    void aColocationBySiteNeverMergesServices() {
        var result = new CibText(2).resources(app("a"), app("b")).constraints(order("a", "b"),
                with("b", "a").replace("/>", " node-attribute='site'/>"), location("a", "n2", "-INFINITY"),
                location("b", "n1", "-INFINITY")).imported();
        assertThat(result.services()).startsWith("a domain=only-n1 (a)");
        assertThat(result.kinds("b-with-a")).contains("left out");
    }

    @Test
    void instancesWaitForThePrimaryOfAnotherServiceThroughAStandIn() {
        var result = CibText.of(DRBD, cloned("c", app("a")), cloned("d", app("b")))
                .constraints(order("ms:promote", "c:start"), order("ms:promote", "d:start")).imported();
        assertThat(result.services()).containsExactly("ms instances=all (drbd primary)", "ms-primary with=service:ms",
                "c instances=all depend=service:ms-primary (a)", "d instances=all depend=service:ms-primary (b)");
    }

    @ParameterizedTest
    @CsvSource({"false, d instances=all depend=service:c-running (b)", "true, d instances=all autostart=0 (b)"})
    void instancesWaitForOneOnAnotherNodeUnlessTheyAreInterleaved(boolean interleave, String service) {
        assertThat(CibText.of(cloned("c", meta("clone-max=2"), app("a")),
                cloned("d", meta("interleave=" + interleave), app("b"))).constraints(order("c", "d")).imported()
                .services()).contains(service);
    }

    @Test
    void aPromotionThatWaitsForTheContentOfAPrimaryFollowsThatContent() {
        var result = CibText.of(DRBD, app("fs"), promotable("gate", app("port"))).constraints(
                with("fs", "ms:Promoted"), order("ms:promote", "fs:start"),
                with("gate:Promoted", "fs"), order("fs:start", "gate:promote")).imported();
        assertThat(result.services()).containsExactly("ms instances=all (drbd primary)", "fs with=service:ms (fs)",
                "gate instances=all with=service:fs (port primary)");
    }

    @Test
    void aServiceThatMustAvoidInstancesGetsTheOtherNodes() {
        var cib = CibText.of(cloned("c", app("a")), app("b")).constraints(colocation("b", "c", "-INFINITY"));
        assertThat(cib.imported().kinds("b-with-c")).containsExactly("left out");

        var result = cib.constraints(location("c", "n3", "-INFINITY")).imported();
        assertThat(result.services()).contains("b domain=only-n3 (b)");
        assertThat(result.kinds("b-with-c")).containsExactly("approximated");
    }

    @Test
    void theNoteOnAnUnmanagedMemberNamesTheOrder() {
        assertThat(CibText.of(group("g", app("a"), app("b", meta("is-managed=false")))).imported().err())
                .contains("'clusvcadm --unmanage service:g --resource b'");
    }

    @Test
    void negativeColocationsBecomeApart() {
        assertThat(CibText.of(app("a"), app("b"), app("c"), DRBD).constraints(colocation("b", "a", "-INFINITY"),
                colocation("ms:Promoted", "c", "-5000")).imported().services())
                .contains("b apart=service:a (b)", "c apart=service:ms apart_mode=soft (c)");
    }

    @Test
    void theLeaderOfANegativeColocationOutranksTheFollowerAndItsDependents() {
        assertThat(CibText.of(app("prod"), app("test"), app("dev"), app("ci")).constraints(
                colocation("test", "prod", "-INFINITY"), colocation("dev", "ci", "-INFINITY"), order("test", "ci"))
                .imported().services()).containsExactly("prod importance=2 (prod)", "test apart=service:prod (test)",
                        "dev apart=service:ci (dev)", "ci depend=service:test importance=1 (ci)");
    }

    @Test
    void saysSoIfNeitherOfTwoRivalsGivesWay() {
        var result = CibText.of(app("a"), app("b"))
                .constraints(colocation("a", "b", "-INFINITY"), colocation("b", "a", "-INFINITY")).imported();
        assertThat(result.out()).doesNotContain("importance=");
        assertThat(result.err()).contains("a: if it runs first, it keeps its node and b may stay down");
    }

    @Test
    void priorityBecomesImportanceWhereCapacityCounts() {
        String cpu = pairs("utilization", "cpu=1");
        assertThat(CibText.of(app("a", cpu, meta("priority=10")), app("b", cpu, meta("priority=-1"))).node("n1", cpu)
                .options("placement-strategy=utilization").imported().services())
                .containsExactly("a needs=cpu=1 importance=10 (a)", "b needs=cpu=1 importance=-1 (b)");
    }

    @Test
    void twoPrimariesAreKeptApart() {
        var result = CibText.of(DRBD, promotable("ms2", app("drbd2")))
                .constraints(colocation("ms2:Promoted", "ms:Promoted", "-INFINITY")).imported();
        assertThat(result.services()).contains("ms2 instances=all apart=service:ms (drbd2 primary)");
        assertThat(result.err()).contains("ms may stay down, because a primary neither displaces");
    }

    @Test
    void neverOnAReplicaAddsNothingToWithThePrimary() {
        var result = CibText.of(DRBD, app("ip")).constraints(with("ip", "ms:Promoted"),
                colocation("ip", "ms:Unpromoted", "-INFINITY").replace("ip-with-ms", "never")).imported();
        assertThat(result.services()).containsExactly("ms instances=all (drbd primary(ip))");
        assertThat(result.kinds("never")).isEmpty();
    }

    @Test
    void neverOnAReplicaAloneFollowsThePrimary() {
        var result = CibText.of(DRBD, app("ip")).constraints(colocation("ip", "ms:Unpromoted", "-INFINITY")).imported();
        assertThat(result.services()).containsExactly("ms instances=all (drbd primary)", "ip with=service:ms (ip)");
        assertThat(result.kinds("ip-with-ms")).containsExactly("approximated");
    }

    @Test
    void clonesOnDifferentNodesAreApartAlready() {
        var result = new CibText(2).resources(cloned("c1", app("a")), cloned("c2", app("b"))).constraints(
                location("c1", "n1", "-INFINITY"), location("c2", "n2", "-INFINITY"),
                colocation("c1", "c2", "-INFINITY")).imported();
        assertThat(result.kinds("c1-with-c2")).isEmpty();
    }

    @Test
    void readsResourceSetsInPacemakersDirections() {
        String sets = set("sequential='false'", "a", "b") + set("", "c", "d");
        var cib = CibText.of(app("a"), app("b"), app("c"), app("d")).toString();
        assertThat(Imported.of(cib.replace("<constraints>", "<constraints><rsc_order id='o'>" + sets + "</rsc_order>"))
                .services()).containsExactly("a (a)", "b (b)", "c depend=service:a service:b (c)",
                        "d depend=service:c (d)");
        assertThat(Imported.of(cib.replace("<constraints>", "<constraints><rsc_colocation id='c1' score='INFINITY'>"
                + sets + "</rsc_colocation>")).services()).containsExactly("a with=service:d (a)",
                        "b with=service:d (b)", "c (c)", "d with=service:c (d)");
    }

    @Test
    void expandsTags() {
        assertThat(CibText.of(app("a"), app("b"), app("c")).constraints(order("t", "c"))
                .section("<tags><tag id='t'><obj_ref id='a'/><obj_ref id='b'/></tag></tags>").imported().services())
                .contains("c depend=service:a service:b (c)");
    }

    static Stream<List<String>> inexpressible() {
        return Stream.of(List.of(order("a", "b"), order("b", "a")),
                List.of(order("a:stop", "b:start")),
                List.of(with("a", "ms:Unpromoted")),
                List.of(with("a", "b"), colocation("b", "a", "-INFINITY")),
                List.of(with("a", "ms:Promoted"), order("a:start", "ms:promote"), order("ms:promote", "a:start")),
                List.of(with("a", "b"), location("a", "n1", "-INFINITY"),
                        rule("b", "score='-INFINITY'", "#uname ne n1")),
                List.of("<rsc_ticket id='t' rsc='a' ticket='site'/>"),
                List.of("<rsc_location id='d' rsc='a'><rule score='-INFINITY'><date_expression/></rule>"
                        + "</rsc_location>"));
    }

    @ParameterizedTest
    @MethodSource("inexpressible")
    void aServiceThatLosesAMandatoryConstraintDoesNotStartByItself(List<String> constraints) {
        var result = CibText.of(app("a"), app("b"), DRBD).constraints(constraints.toArray(String[]::new)).imported();
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.services()).filteredOn(service -> service.contains("autostart=0")).hasSize(1);
    }

    @Test
    void whatNeedsALeftOutResourceDoesNotStartByItself() {
        String ocfs = primitive("fs", "ocf:heartbeat:Filesystem", parameters("fstype=ocfs2"));
        var result = CibText.of(cloned("c", group("g", ocfs, app("a"))), app("b"), app("free"))
                .constraints(order("c", "b")).imported();
        assertThat(result.services()).containsExactly("c instances=all autostart=0 (a)",
                "b depend=service:c autostart=0 (b)", "free (free)");
        assertThat(result.kinds("fs")).containsExactly("left out");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            migration-threshold=1;                          a recovery=relocate (a)
            migration-threshold=3|failure-timeout=10min;    a max_restarts=2 restart_expire_time=600 (a)
            migration-threshold=INFINITY|failure-timeout=5; a (a)
            target-role=Stopped;                            a autostart=0 (a)
            is-managed=false;                               a autostart=0 (a)
            """)
    void convertsOptionsAlsoFromTheDefaults(String options, String service) {
        assertThat(CibText.of(app("a", meta(options))).imported().services()).containsExactly(service);
        assertThat(CibText.of(app("a")).section("<rsc_defaults>" + meta(options) + "</rsc_defaults>").imported()
                .services()).containsExactly(service);
    }

    @Test
    void utilizationBecomesNeedsOnlyIfPacemakerUsedIt() {
        var cib = CibText.of(group("g", app("a", pairs("utilization", "cpu=2")),
                        app("b", pairs("utilization", "cpu=1"))),
                app("huge", pairs("utilization", "cpu=9"))).node("n1", pairs("utilization", "cpu=8"));
        assertThat(cib.imported().services()).containsExactly("g (a(b))", "huge (huge)");
        var result = cib.options("placement-strategy=utilization").imported();
        assertThat(result.services()).containsExactly("g needs=cpu=3 (a(b))", "huge autostart=0 (huge)");
        assertThat(result.elements("clusternode")).contains("clusternode name=n1 nodeid=1 capacity=cpu=8");
    }
}

package org.quorate.tools.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.tools.pacemaker.CibText.app;
import static org.quorate.tools.pacemaker.CibText.group;
import static org.quorate.tools.pacemaker.CibText.meta;
import static org.quorate.tools.pacemaker.CibText.monitored;
import static org.quorate.tools.pacemaker.CibText.order;
import static org.quorate.tools.pacemaker.CibText.promotable;
import static org.quorate.tools.pacemaker.CibText.with;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failed check restarts what Pacemaker would restart, or else a note says what more. */
class RestartsTest {
    private static final String APP = "ocf:test:app";
    private static final String DISK = monitored("fs", "ocf:heartbeat:Filesystem");

    /** The independent subtrees, each with its limits. */
    private static List<String> independent(Imported result) {
        return result.elements("ocf").stream().map(line -> line.split(" \\[", 2)[0])
                .filter(line -> line.contains("__independent_subtree=1"))
                .map(line -> line.replaceAll("ocf name=| (provider|type|__independent_subtree)=\\S+", "")).toList();
    }

    @Test
    void eachLaterMemberOfAGroupRestartsWithoutThoseBeforeIt() {
        var result = CibText.of(group("g", DISK, monitored("db", APP), monitored("web", APP))).imported();
        assertThat(independent(result)).containsExactly("db", "web");
        assertThat(result.kinds("g")).isEmpty();
    }

    @Test
    void theContentOfAPrimaryRestartsWithoutADemotion() {
        assertThat(independent(CibText.of(promotable("ms", monitored("drbd", APP)),
                group("g", DISK, monitored("web", APP))).constraints(with("g", "ms:Promoted")).imported()))
                .containsExactly("fs", "web");
    }

    @Test
    void whatAnotherServiceWaitsForRestartsTheWholeService() {
        var result = CibText.of(group("g", DISK, monitored("db", APP), monitored("web", APP)), app("client"))
                .constraints(order("db", "client")).imported();
        assertThat(independent(result)).containsExactly("web");
        assertThat(result.err()).contains("a failed check of db also restarts resources that Pacemaker would leave");
    }

    @Test
    void aSubtreeMustHoldAllThatIsOrderedAfterIt() {
        var cib = CibText.of(group("g", meta("ordered=false"), DISK, monitored("b", APP), monitored("c", APP),
                monitored("d", APP))).constraints(order("b", "d"), order("c", "d"));
        assertThat(cib.imported().services()).containsExactly("g (fs(b c(d)))");
        assertThat(independent(cib.imported())).containsExactly("c", "d");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            migration-threshold=3;                    web __max_restarts=2 __restart_expire_time=1y
            migration-threshold=3|failure-timeout=60; web __max_restarts=2 __restart_expire_time=60
            """)
    void aServerOnStorageCountsItsOwnFailures(String options, String subtree) {
        var result = CibText.of(group("g", meta(options), DISK, monitored("web", APP))).imported();
        assertThat(result.services()).containsExactly("g recovery=relocate (fs(web))");
        assertThat(independent(result)).containsExactly(subtree);
        assertThat(result.err()).contains("a failed check of fs moves the service at once");
    }

    @Test
    void twoServersWithThresholdsShareTheCountOfTheService() {
        var result = CibText.of(group("g", meta("migration-threshold=3"), monitored("db", APP), monitored("web", APP)))
                .imported();
        assertThat(result.services()).containsExactly("g max_restarts=2 (db(web))");
        assertThat(independent(result)).isEmpty();
    }

    @Test
    void noSubtreeAbsorbsAFailureThatMustMoveTheService() {
        var result = CibText.of(group("g", DISK, monitored("db", APP),
                monitored("web", APP, meta("migration-threshold=1")))).imported();
        assertThat(result.services()).containsExactly("g recovery=relocate (fs(db(web)))");
        assertThat(independent(result)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"influence='false', ''", "'', critical=false"})
    void aFollowerWithoutInfluenceFailsAlone(String attribute, String option) {
        assertThat(CibText.of(app("db"), app("report", meta("migration-threshold=1|" + option)))
                .constraints(with("report", "db").replace("/>", " " + attribute + "/>"), order("db", "report"))
                .imported().services()).containsExactly("db (db)", "report with=service:db recovery=relocate (report)");
    }

    @Test
    void aGroupIsDividedAtAMemberThatIsNotCritical() {
        assertThat(CibText.of(group("g", app("db"), app("report", meta("critical=false")))).imported().services())
                .containsExactly("g (db)", "report with=service:g (report)");
    }

    @Test
    void saysSoIfAFollowerWithoutInfluenceMustShareTheService() {
        var result = CibText.of(app("db"), app("log", meta("critical=false")))
                .constraints(with("log", "db"), order("log", "db")).imported();
        assertThat(result.services()).containsExactly("db (log(db))");
        assertThat(result.err()).contains("a failure of log can move db after all");
    }
}

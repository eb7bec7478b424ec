package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.UserLocks;
import org.quorate.systemtest.kit.Violations;

/** The refusals, exit codes and mistakes of {@code quorate}, on three nodes. Administration has its ordinary use. */
@Tag("installed")
@Tag("part-nodes")
class QuorateCommandTest extends OneCluster {
    private static final String ADD_FOLLOWER = "quorate service add app depend=service:shop script file=/etc/app";

    QuorateCommandTest() {
        super(Layout.THREE, "quorate-command");
    }

    @BeforeAll
    void installScript() {
        cluster.nodes().forEach(node -> sh(node, """
                printf '#!/bin/sh\\ncase $1 in start) : > /run/app;; stop) rm -f /run/app;; *) [ -e /run/app ];; esac' \
                    > /etc/app; chmod +x /etc/app"""));
        sh(first(), "quorate config show --plain > /etc/template");
    }

    @AfterEach
    void restore() {
        exits(0, "quorate config apply /etc/template --force && quorate service start shop");
        Violations.assertNone(cluster.service().twoOwners());
    }

    private Blade first() {
        return cluster.nodes().getFirst();
    }

    /** Returns all that the line has printed. */
    private String exits(int status, String line) {
        var output = first().run(Cluster.PATIENCE, "sh", "-c", "exec 2>&1; " + line);
        System.out.println("# " + line + "\n" + output.out());
        assertThat(output.status()).as(output.out()).isEqualTo(status);
        assertThat(output.out()).doesNotContain("Exception");
        return output.out();
    }

    @Test
    void aServiceIsStrandedOnlyByForce() {
        exits(0, ADD_FOLLOWER);
        assertThat(exits(0, ADD_FOLLOWER + " --json 2> /dev/null")).startsWith("{").contains("\"unchanged\"");

        assertThat(exits(4, "quorate service stop shop")).contains("service:app would not run afterwards");
        assertThat(cluster.owner()).isPresent();

        assertThat(exits(0, "quorate service stop shop --force")).doesNotContain("cluster.conf");
        assertThat(cluster.nodes()).noneMatch(node -> NodeFiles.exists(node, "run/app"));
    }

    @Test
    void aSlowStartIsAWarningUntilItsTimeoutIsRaised() {
        cluster.nodes().forEach(node -> sh(node, "sed 's/start)/start) sleep 3.1;/' /etc/app > /etc/late;"
                + " chmod +x /etc/late"));
        exits(0, "quorate service add late script file=/etc/late");
        cluster.await("the margin", () -> first().run(Cluster.PATIENCE, "quorate", "service", "set", "late",
                "late-script", "--limit", "start=3", "-n").status() == 4);

        assertThat(exits(0, "quorate service set late late-script --limit start=4 --force"))
                .contains("start of script:late-script on node", "its limit would be 4 s");
        String report = Cluster.asNobody(cluster.nodes().getLast(), "quorate check -t 20").out();
        assertThat(report).startsWith("WARNING: ").containsPattern("script:late-script on node. took [\\d.]+ of 4 s");

        exits(0, report.replaceFirst("(?s).*(quorate service set late \\S+ --limit start=\\d+).*", "$1"));
        assertThat(exits(0, "quorate check -t 20")).startsWith("OK");
    }

    @Test
    void aFailedHealthCheckRestartsItsServiceAndNamedFilesAreCopied() {
        cluster.nodes().forEach(node -> sh(node, "echo old > /etc/app.conf"));
        exits(0, "quorate service add app script name=app file=/etc/app __files=/etc/app.conf"
                + " __health='/usr/bin/test ! -s /run/app' __health_interval=1");
        var owner = cluster.nodes().stream().filter(node -> NodeFiles.exists(node, "run/app")).findFirst()
                .orElseThrow();

        sh(owner, "echo hangs > /run/app");
        cluster.await("the restart", () -> owner.run("sh", "-c", "[ -e /run/app ] && [ ! -s /run/app ]").success());

        assertThat(exits(0, "echo new > /etc/app.conf; quorate status app"))
                .contains("the health check of script:app failed on node" + owner.number(), "Files of app differ");
        assertThat(exits(0, "quorate service sync app && quorate service clear app")).contains("replace /etc/app.conf");
        assertThat(cluster.nodes()).map(node -> NodeFiles.text(node, "etc/app.conf")).containsOnly("new\n");
    }

    @Test
    @Tag("nightly")
    void anOrderThatAColleagueOvertakesFails() {
        cluster.nodes().forEach(node -> sh(node, "sed 's,start),start) [ -p /run/gate ] \\&\\& : > /run/gate"
                + " \\&\\& sleep 5;,' /etc/app > /etc/gated; chmod +x /etc/gated"));
        exits(0, "quorate service add gated script file=/etc/gated && quorate service move gated node1");

        assertThat(exits(1, "mkfifo /run/gate; quorate service restart gated & cat /run/gate; clusvcadm -d gated;"
                + " wait $!")).contains("service:gated is stopped").doesNotContain("The cluster has settled");
    }

    @Test
    @Tag("nightly")
    void mistakesInHealthChecksAndFilesAreFoundBeforeAnyChange() {
        sh(first(), "useradd -r only-here; echo new > /etc/own.conf; chown only-here /etc/own.conf");
        exits(0, "quorate service add app script name=app file=/etc/app __files=/etc/own.conf");

        assertThat(exits(2, "quorate service set app --health tcp://localhost:1")).contains("for one resource");
        assertThat(exits(2, "quorate service set app depend=shp")).contains("did you mean");
        assertThat(exits(4, "quorate service set app app --health /opt/prob -n")).contains("has no program /opt/prob");
        assertThat(exits(0, "quorate service sync app -n")).contains("node2 is left out", "only-here");
    }

    @Test
    @Tag("nightly")
    void aPausedDependentIsNamedAndADeadProgramIsFoundAtOnce() {
        exits(0, ADD_FOLLOWER + " && quorate service pause app");
        assertThat(exits(4, "quorate service stop shop -n")).contains("service:app is paused", "without service:shop");
        assertThat(exits(0, "quorate service restart shop -n")).contains("service:app is paused", "is interrupted");
        exits(0, "quorate service resume app");
        assertThat(exits(0, "quorate check --now -t 20")).startsWith("OK");

        cluster.nodes().forEach(node -> sh(node, "rm -f /run/app"));

        var report = first().run(Cluster.PATIENCE, "quorate", "check", "--now", "-t", "20");
        assertThat(report.out()).doesNotStartWith("OK").contains("service:app");
        exits(0, "clusvcadm --wait && quorate service clear app");
        assertThat(cluster.nodes()).anyMatch(node -> NodeFiles.exists(node, "run/app"));
    }

    @Test
    @Tag("nightly")
    void neitherOfTwoEnablesSucceedsForAServiceThatFailsEverywhere() {
        cluster.nodes().forEach(node -> sh(node, """
                printf '#!/bin/sh\\nsleep 1; [ $1 = stop ] || exit 3' > /etc/slow; chmod +x /etc/slow"""));
        exits(0, "quorate service add bad autostart=0 script file=/etc/slow");

        var answers = cluster.nodes().stream().limit(2).map(node -> CompletableFuture.supplyAsync(
                () -> node.run(Cluster.PATIENCE, "clusvcadm", "-e", "bad"), Thread::startVirtualThread)).toList();

        assertThat(answers.stream().map(CompletableFuture::join)).noneMatch(answer -> answer.success());
        exits(0, "quorate service stop bad");
    }

    @Test
    @Tag("nightly")
    void aMoveWhoseTargetLosesItsPowerIsUndone() {
        var target = cluster.nodes().get(1);
        exits(0, "quorate service add app script file=/etc/app && quorate service move app node1");
        sh(target, "sed -i 's|start) :|start) : > /run/starting; sleep 60; :|' /etc/app");
        var move = CompletableFuture.supplyAsync(() -> exits(1, "quorate service move app node2 --undo-on-failure"),
                Thread::startVirtualThread);
        cluster.await("the start on the target", () -> NodeFiles.exists(target, "run/starting"));
        sh(target, "sed -i 's|: > /run/starting; sleep 60; ||' /etc/app");

        target.powerOff();

        assertThat(move.join()).contains("service:app runs on node3", "the change was undone");
        assertThat(NodeFiles.exists(first(), "run/app")).isTrue();
        target.powerOn();
        cluster.awaitHealth();
    }

    @Test
    @Tag("nightly")
    void aTypingMistakeTakesNothingDown() {
        var server = NodeFiles.server(owner());

        assertThat(exits(4, "quorate service add shop script name=x file=/etc/init.d/jbo"))
                .containsPattern("node. has no /etc/init.d/jbo[^;]*; likewise for node., node.")
                .contains("service:shop would not run afterwards");
        assertThat(exits(4, "quorate service set shop " + Layout.ADDRESS + " address=192.186.110.100"))
                .contains("service:shop would not run afterwards");
        assertThat(exits(4, "quorate service set shop max_restars=2 recovery=relocat"))
                .contains("did you mean \"max_restarts\"?", "did you mean \"relocate\"?");

        assertThat(NodeFiles.server(owner())).isEqualTo(server);
    }

    @Test
    @Tag("nightly")
    void aFailedStartEndsItsOwnCommandAndNoOther() {
        cluster.nodes().forEach(node -> sh(node, """
                printf '#!/bin/sh\\n[ $1 = stop ] || { echo no licence; exit 1; }' > /etc/bad; chmod +x /etc/bad"""));

        assertThat(exits(1, "quorate service add shop script name=bad file=/etc/bad"))
                .contains("no licence", "the change was undone");
        assertThat(cluster.owner()).isPresent();
        assertThat(exits(1, "quorate service add test script file=/etc/bad --no-undo"))
                .contains("no licence", "run: quorate config rollback ");
        assertThat(exits(4, "quorate config apply /etc/template --yes"))
                .contains("would remove service:test", "--override later-changes");
        exits(0, "quorate service set shop recovery=relocate && quorate service restart shop");
        exits(0, "quorate service clear shop");
    }

    @Test
    void aTemplateKeepsANodeDrainedAndIsAppliedOnce() {
        Blade drained = owner();
        String node = "node" + drained.number();
        exits(0, "quorate node drain " + node);
        assertThat(cluster.owner()).isPresent().isNotEqualTo(Optional.of(drained));

        String saved = "sed 's/$/\\r/; 1s/^/\\xef\\xbb\\xbf/' /etc/template | quorate config apply - --json";
        assertThat(exits(0, saved)).contains("\"changed\" : true");
        assertThat(exits(0, saved)).contains("\"changed\" : false");
        assertThat(exits(0, "quorate status")).containsPattern(node + " +member +.*drained");
        exits(0, "quorate node resume " + node);
    }

    @Test
    @Tag("nightly")
    void aCopyUndoesOnlyItsOwnChanges() {
        exits(0, "cd /run; quorate config show | tee other | sed 's/<cluster /&alias=\"one\" /' > own");
        exits(0, "quorate config apply /run/own");
        exits(0, "sed -i 's/\"one\"/\"two\"/' /run/own; quorate config apply /run/own");
        assertThat(exits(4, "quorate config apply /run/other")).contains("would undo later changes");
        assertThat(exits(0, "quorate config diff")).contains("-<cluster alias=\"one\"", "+<cluster alias=\"two\"");
        assertThat(exits(0, "quorate config diff /run/own")).isEmpty();

        String outline = Cluster.asNobody(first(), "quorate config show").out();
        assertThat(exits(2, "quorate config apply --force - <<'END'\n" + outline + "END")).contains("outline");
    }

    @Test
    @Tag("nightly")
    void theEditorOpensAgainAfterAMistake() {
        assertThat(exits(0, """
                echo 's/<cluster alias /<cluster alias="again" /; t; s/<cluster /&alias /' > /run/edits
                echo y | EDITOR='sed -i -f /run/edits' script -qec 'quorate config edit' /dev/null"""))
                .contains("Edit again?", "is in force").doesNotContain("Your edit");
    }

    @Test
    @Tag("nightly")
    void anEditThatIsNotAppliedIsKept() {
        assertThat(exits(2, "EDITOR='sed -i s/nodeid=/nodeid/' quorate config edit"))
                .containsPattern("/tmp/cluster-\\d+.conf:\\d+").contains("Your edit is in /tmp/cluster-");
        assertThat(exits(2, "EDITOR='sed -i s/nodeid=.2./nodeid=\\\"1\\\"/' quorate config edit")).contains("nodeid");
        assertThat(exits(1, "EDITOR=absent quorate config edit")).contains("nothing was changed");
        assertThat(exits(1, "EDITOR='quorate service set shop max_restarts=2 && echo >>' quorate config edit"))
                .contains("meanwhile", "Your edit is in");
        assertThat(exits(0, "EDITOR='sed -i s/max_restarts=.2./max_restarts=\\\"3\\\"/' quorate config edit"))
                .contains("is in force").doesNotContain("Your edit");
    }

    @Test
    @Tag("nightly")
    void anUnappliedChangeOfTheLocalFileIsNotOverwritten() {
        sh(first(), "echo '<!-- soon -->' >> /etc/cluster/cluster.conf");

        assertThat(exits(4, "quorate service set shop max_restarts=2")).contains("never applied");
        exits(0, "quorate config apply /etc/cluster/cluster.conf && quorate config show | grep soon");
    }

    @Test
    @Tag("nightly")
    void aFencedNodesServiceRunsElsewhereWhenTheCommandReturns() {
        exits(0, "quorate service move shop node2");

        assertThat(exits(0, "quorate node fence node2")).contains("service:shop moves from node2");
        assertThat(cluster.owner()).isPresent().isNotEqualTo(Optional.of(cluster.nodes().get(1)));
        cluster.awaitHealth();
    }

    @Test
    @Tag("nightly")
    void watchShowsEachChangeOnceAndEndsWithItsReader() {
        exits(0, "quorate service move shop node2");
        var watch = CompletableFuture.supplyAsync(() -> exits(0, "quorate status --watch | tee /run/watched"
                + " | sed '/shop *started *node3/q'"), Thread::startVirtualThread);
        cluster.await("the first screen", () -> NodeFiles.text(first(), "run/watched").contains("shop"));

        exits(0, "quorate service move shop node3");
        // A pipe's end shows only at a write, so the reader's end takes further changes.
        cluster.await("the end of the watch", () -> {
            sh(first(), "clusvcadm -Z shop; clusvcadm -U shop");
            return watch.isDone();
        });

        assertThat(watch.join()).containsPattern("(?s)shop +started +node2.*shop +started +node3")
                .doesNotContain("\033");
    }

    @Test
    @Tag("nightly")
    void pausesAndTheirEndsArePredicted() {
        exits(0, "quorate service move shop node1");
        assertThat(exits(0, "quorate service pause shop job")).contains("script:job of service:shop is no longer");
        assertThat(exits(1, "quorate service restart shop job --dry-run")).contains("would fail");
        assertThat(exits(0, "quorate service resume shop job")).contains("script:job of service:shop is checked again");
        assertThat(exits(0, "quorate service restart shop job")).containsPattern("restart +script:job");
        exits(0, "quorate service clear shop");

        assertThat(exits(0, "quorate pause")).contains("service:shop is paused").doesNotContain("Note:");
        assertThat(exits(0, "quorate pause --json")).contains("\"unchanged\"");
        assertThat(exits(2, "quorate check --if-down node2,node3")).contains("on paused nodes: service:shop");
        assertThat(exits(0, "quorate stop"))
                .contains("service:shop stays on node1, which is paused.", "No running service is interrupted.");
        assertThat(cluster.owner()).contains(first());
        exits(0, "quorate start");
        assertThat(exits(0, "quorate resume")).contains("service:shop is checked again.", "No running service is");
        assertThat(exits(0, "quorate resume --json")).contains("\"unchanged\"");
    }

    @Test
    @Tag("nightly")
    void namesAreCompletedAndCorrected() {
        assertThat(exits(2, "quorate service move shpo")).hasLineCount(1).contains("did you mean \"shop\"?");
        assertThat(exits(2, "quorate node drain nod2 --json 2> /dev/null")).contains("\"failed\"", "node2");
        assertThat(exits(0, """
                bash -c '. /usr/share/bash-completion/completions/quorate
                    ask() { COMP_WORDS=(quorate "$@") COMP_CWORD=$# COMP_LINE="quorate $*"; _quorate_with_names
                        echo "${COMPREPLY[*]}"; }
                    ask serv; ask service move sh; ask service move shop no; ask node drain --dry
                    ask service restart shop j' 2> /dev/null"""))
                .isEqualTo("service\nshop\nnode1 node2 node3\n--dry-run\njob\n");
    }

    @Test
    @Tag("nightly")
    void eachCommandAnswersInItsOwnWords() {
        exits(0, "clusvcadm -r shop -m node2; clusvcadm -Z shop");
        try {
            assertThat(exits(0, "quorate status --full")).containsPattern("script:job +started +shop +node2 +paused");
            assertThat(exits(1, "quorate service move shop node3")).contains("quorate service resume shop")
                    .doesNotContain("clusvcadm", "frozen");
            assertThat(exits(245, "clusvcadm -r shop")).contains("is frozen; clusvcadm -U service:shop unfreezes it");
            assertThat(exits(0, "quorate service why shop")).contains("pause ordered").doesNotContain("clusvcadm");
        } finally {
            exits(0, "clusvcadm -U shop");
        }
    }

    @Test
    @Tag("nightly")
    void aWrongFencePasswordNeedsForceAndThenAConfirmation() {
        assertThat(exits(0, "quorate fence list; quorate fence test node2")).contains("blade=2", "passed")
                .doesNotContain("PASSW0RD");
        assertThat(exits(2, "quorate fence confirm node2 --yes")).contains("is a member");
        String wrong = "echo hunter2 > /run/secret; quorate fence set switch -p /run/secret";
        assertThat(exits(4, wrong)).contains("the test of switch for node2 failed").doesNotContain("hunter2");
        exits(0, "clusvcadm -r shop -m node2; " + wrong + " --force");
        Blade lost = cluster.nodes().get(1);

        lost.powerOff();

        cluster.await("the advice", () -> first().run("quorate", "status").out().contains("fence confirm node2"));
        exits(4, "quorate fence confirm node2");
        assertThat(exits(0, "quorate status --full")).containsPattern("script:job +unknown");
        assertThat(cluster.owner()).isEmpty();
        exits(0, "quorate fence confirm node2 --yes");
        assertThat(cluster.owner()).isPresent();
        exits(0, "quorate fence set switch password=PASSW0RD");
        lost.powerOn();
        cluster.awaitHealth();
    }

    @Test
    @Tag("nightly")
    void noUserHoldsUpRoot() {
        Blade node = first();
        // It looks like an agent that a crashed rgmanager has left.
        long imitation = startAsNobody("/usr/share/cluster/script.sh");
        cluster.nodes().forEach(UserLocks::hold);
        try {
            assertThat(exits(1, "flock -n /run/cluster true")).as("the user has the lock").isEmpty();
            var crashed = NodeFiles.daemon(node, "rgmanager").orElseThrow();
            // The supervisor waits, so that the user gets the lock on the pid file first.
            exits(0, """
                    pid=$(cat /run/cluster/rgmanager.pid) inode=$(stat -c %i /run/cluster/rgmanager.pid)
                    read -r _ _ _ supervisor _ < /proc/$pid/stat
                    kill -s STOP $supervisor; kill -s KILL $pid
                    until grep -q "^[0-9]*: POSIX .* READ .*:$inode " /proc/locks; do sleep 0.1; done
                    kill -s CONT $supervisor""");
            cluster.await("another rgmanager",
                    () -> !crashed.lives() && NodeFiles.daemon(node, "rgmanager").isPresent());
            cluster.awaitHealth();
            exits(0, "test -d /proc/" + imitation);
            assertThat(Cluster.asNobody(node, "/etc/init.d/rgmanager status").out()).contains("is running");

            exits(0, "quorate service set shop " + Layout.ADDRESS + " sleeptime=0");
            assertThat(exits(0, "quorate node patch --node node1 --force -- 'echo ran >> /var/patched'"))
                    .contains("All steps have passed");
            assertThat(exits(0, "cat /var/patched")).hasLineCount(1);
        } finally {
            cluster.nodes().forEach(UserLocks::release);
            node.run("sh", "-c", "kill -s KILL -- -" + imitation);
        }
    }

    @Test
    @Tag("nightly")
    void noUserPassesForADaemonOrLeadsItsScriptAstray() {
        long imitation = startAsNobody("/usr/sbin/qdiskd");
        exits(0, "echo " + imitation + " > /run/cluster/qdiskd.pid");
        String functions = "sh -c '. /etc/init.d/quorate-functions; %s' qdiskd";
        assertThat(exits(1, functions.formatted("report qdiskd"))).contains("dead but pid file exists");
        exits(0, "kill -s KILL -- -" + imitation + "; rm /run/cluster/qdiskd.pid");

        exits(0, "mkdir -p /tmp/victims && echo kept > /tmp/victims/qdiskd");
        Cluster.asNobody(first(), "ln -s /tmp/victims /tmp/subsys").text();
        exits(0, "LOCK_FILE=/tmp/subsys/qdiskd " + functions.formatted("lock; unlock"));
        assertThat(exits(0, "cat /tmp/victims/qdiskd")).isEqualTo("kept\n");
    }

    /** Returns the pid of a session's leader that has this word in its command line. */
    private long startAsNobody(String word) {
        return Long.parseLong(Cluster.asNobody(first(), """
                { setsid sh -c 'echo $$; exec > /dev/null; sleep 600; :' %s < /dev/null 2> /dev/null & } | head -n 1
                """.formatted(word)).text().strip());
    }

    @Test
    @Tag("nightly")
    void aCommandLineStaysOutOfAReport() {
        assertThat(exits(0, """
                sed 's|<rm[^>]*>|&<check name="c" program="true -a Hunter2"/>|' /etc/template > /tmp/check.conf
                quorate config apply /tmp/check.conf > /dev/null && cd $(mktemp -d) &&
                    quorate report --output report.tar.gz localhost &&
                    tar -xzOf report.tar.gz | grep -a 'Hunter2\\|<check'
                """)).contains("program=\"(hidden)\"").doesNotContain("Hunter2");
    }

    @Test
    void anyUserGetsTheStatusAndChangesNothing() {
        assertThat(Cluster.asNobody(first(), "quorate status; quorate config show; quorate service why shop").out())
                .containsPattern("shop +started").contains("<clusternode", "Recent decisions")
                .doesNotContain("PASSW0RD", "\033");
        assertThat(Cluster.asNobody(first(), "quorate service stop shop").err()).contains("only root");
    }
}

package org.quorate.rgmanager.crm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms in which Debian's agents call the commands. */
class CallTest {
    private final MemoryCluster cluster = new MemoryCluster();

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        crm_attribute -p -v -INFINITY                                   | n1/master-pg reboot -INFINITY
        crm_attribute -p -v 100 -N n2                                   | N2/master-pg reboot 100
        crm_attribute -p -D                                             | n1/master-pg reboot deleted
        crm_attribute -l reboot -N n3 -n master-pg -v 100               | n3/master-pg reboot 100
        'crm_attribute -l forever -N n2 -n s -v STREAMING|SYNC'         | 'N2/s forever STREAMING|SYNC'
        crm_attribute -N n1 -l reboot --name readable -v 1              | n1/readable reboot 1
        crm_attribute -N n1 -n a -v 1                                   | n1/a forever 1
        crm_attribute -t status -n a -v 1                               | n1/a reboot 1
        crm_attribute -n a -v 1                                         | /a forever 1
        crm_attribute --type crm_config --name I -s redis -v n1 -q      | /I forever n1
        crm_master -N n1 -l reboot -v 1000                              | n1/master-pg reboot 1000
        crm_master -Q -l reboot -v 5                                    | n1/master-pg reboot 5
        crm_master -l reboot -D                                         | n1/master-pg reboot deleted
        crm_master --lifetime forever --node n3 --quiet --update -1000  | n3/master-pg forever -1000
        attrd_updater --private --lifetime reboot --name a --update 1   | n1/a reboot 1
        attrd_updater --private --lifetime reboot --name a --delete     | n1/a reboot deleted
        attrd_updater -p -n gtid -U 0-1-2                               | n1/gtid reboot 0-1-2
        attrd_updater -n gtid -N n2 -D                                  | N2/gtid reboot deleted
        attrd_updater -n pingd -B 1000 -d 5s                            | n1/pingd reboot 1000
        attrd_updater -n eth -v 0                                       | n1/eth reboot 0
        crm_resource -B -r pg -N n1 -Q                                  | ban pg n1
        """)
    void changesTheCluster(String line, String change) {
        assertThat(run(line)).isEqualTo(Answer.DONE);
        assertThat(cluster.changes).containsExactly(change);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        crm_attribute -l reboot -N n1 -n master-pg -G -q                | 10
        crm_attribute -l forever -N n1 -n master-pg -G -q               | 20
        crm_attribute -p -G -N n1                                       | scope=status  name=master-pg value=10
        crm_attribute --node n1 -l forever --name master-pg -q          | 20
        crm_attribute --type crm_config --name I -s mysql --query -q    | n2
        crm_attribute -l reboot -n absent -G -q -d 7                    | 7
        crm_master -q -l reboot -G                                      | 10
        crm_master -N n1 -l reboot -G --quiet                           | 10
        crm_master --lifetime forever --quiet --get-value --node n1     | 20
        attrd_updater -p -N n1 -n master-pg -Q                          | name="master-pg" host="n1" value="10"
        crm_node -n                                                     | n1
        crm_node -i                                                     | 1
        crm_node -q                                                     | 1
        crm_node --partition                                            | n1 N2
        crm_node -l                                                     | 1 n1 member;2 N2 member;3 n3 lost
        crm_resource --resource pg --meta --get-parameter notify        | true
        crm_resource -r kv --locate                                     | resource kv is running on: n1 Master
        crm_resource -r pg -W -Q                                        | n1;N2
        cibadmin -Q                                                     | <cib validate-with="none"/>
        pacemakerd -$                                                   | Pacemaker 2.1.5
        """)
    void prints(String line, String lines) {
        cluster.write("n1", "master-pg", false, Optional.of("10"));
        cluster.write("n1", "master-pg", true, Optional.of("20"));
        cluster.write("", "I", true, Optional.of("n2"));

        assertThat(run(line)).isEqualTo(Answer.printing(List.of(lines.split(";"))));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        crm_attribute -l reboot -n absent -G -q     | 105 |
        attrd_updater -n absent -Q                  | 105 |
        crm_attribute -N n9 -n a -v 1               | 105 | crm_attribute: cluster.conf has no node n9
        crm_attribute -n unconfirmed -v 1           | 1   | did not confirm the change of unconfirmed
        crm_attribute -l weekly -n a -v 1           | 64  | 'weekly' is neither
        crm_attribute -v 1                          | 64  | --name is needed
        crm_attribute -n a -v two words             | 64  | unexpected argument 'words'
        crm_master -v                               | 64  | requires an argument
        attrd_updater -n a                          | 64  | one of --update
        crm_resource -B                             | 64  | --ban needs --node
        crm_resource --cleanup                      | 64  | unrecognized option '--cleanup'
        crm_mon -1                                  | 64  | --output-as=xml is needed
        cibadmin -C -o constraints                  | 64  | invalid option
        """)
    void failsWithoutAChange(String line, int status, String message) {
        var answer = run(line);

        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.out()).isEmpty();
        assertThat(answer.err()).hasSize(message == null ? 0 : 1).allMatch(text -> text.contains(message));
        assertThat(cluster.changes).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
        <node name="N2" .* online="true"                                                    ; true
        <node name="n3" .* online="true"                                                    ; false
        <node name="n3" .* online                                                           ; true
        <resource id="pg" .* role="Promoted"                                                ; true
        id="pg".* role="Promoted".* active="true".* orphaned="false".* failed="false"       ; true
        id="kv".* role="Promoted".* active="true".* orphaned="false".* failed="false"       ; false
        """)
    void statusMatchesWhatAgentsSearchFor(String pattern, boolean found) {
        assertThat(run("crm_mon -1 --output-as=xml").out().stream().anyMatch(Pattern.compile(pattern).asPredicate()))
                .isEqualTo(found);
    }

    @Test
    void snapshotHasTheNodesAndEachNamedValueOnOneLine() {
        cluster.write("n1", "a", false, Optional.of("x\ny"));
        cluster.write("n1", "a", true, Optional.of("stored for a node"));
        cluster.write("n1", "b", false, Optional.of("not named"));
        cluster.write("", "a", true, Optional.of("z"));

        assertThat(run("crm_attribute --snapshot a").out()).containsExactlyInAnyOrder("self n1", "quorate 1", "node n1",
                "node N2", "node n3", "member n1", "member N2", "status n1 a x y", "cluster a z");
        assertThat(run("crm_attribute --snapshot stored:a").out()).filteredOn(line -> line.contains(" a "))
                .containsExactly("stored n1 a stored for a node");
    }

    @Test
    void statusEscapesNames() {
        assertThat(run("crm_mon -1 --as-xml").out()).anyMatch(line -> line.contains("id=\"a&#34;&#37;s\""));
    }

    private Answer run(String line) {
        var words = List.of(line.split(" "));
        return new Call(words.getFirst(), "pg", words.subList(1, words.size())).answer(cluster);
    }
}

package org.quorate.config.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.placement.Amounts;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Problem;

/** What the validator says of instances and of the rules between services. */
class PlacementValidationTest {
    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        # the findings | content of rm; S stands for "service name"
        ""                 | <S='a' instances='all'><script name='s' file='/s'/><primary><IP/></primary></service>
        ""                 | <S='a' instances='all'/><S='b' with='a'/><S='c' instances='all' with='service:a'/>
        ""                 | <S='a'/><S='b'/><S='c' apart='a b' apart_mode='soft' needs='memory=8G cpu=2'/>
        ""                 | <check name='up' program='true'/><S='a' require='up'/>
        ""                 | <S='a' instances='all'><ocf name='f' TYPE fstype='nfs'/></service>
        ""                 | <S='a' instances='all'><ocf name='f' TYPE device='nas:/export'/></service>
        ""                 | <S='a' instances='all'><ocf name='i' provider='p' type='IPaddr2' nic='lo'/></service>
        instance-exclusive | <S='a' instances='all'><ocf name='f' TYPE fstype='xfs'/></service>
        instance-exclusive | <S='a' instances='all'><script name='s' file='/s'><IP/></script></service>
        instance-exclusive | <resources><VIP/></resources><S='a' instances='all'><ocf ref='vip'/></service>
        ""                 | <S='a' instances='2'><script name='s' file='/s'/><primary><IP/></primary></service>
        ""                 | <S='a' instances='100'/><S='b' with='a'/>
        instance-exclusive | <S='a' instances='1'><IP/></service>
        instances          | <S='a' instances='0'/>
        instances          | <S='a' instances='-2'/>
        instances          | <S='a' instances='two'/>
        instances          | <S='a' instances='99999999999'/>
        primary-misplaced  | <S='a'><primary/></service>
        primary-misplaced  | <S='a' instances='all'><primary/><primary/></service>
        primary-misplaced  | <S='a' instances='all'><script name='s' file='/s'><primary/></script></service>
        node-undefined     | <S='a' instances='all'><postgres name='p' data='/d' never_primary='x'/><primary/></service>
        instance-setting   | <S='a' instances='all' exclusive='1'/>
        instance-setting   | <S='a' instances='all' apart='b'/><S='b'/>
        ""                 | <S='a' instances='all' apart='b'><primary/></service><S='b'/>
        instance-name      | <S='a' instances='all'/><S='a@2'/>
        instance-name      | <S='a234567890123456789012345678901234567890123456789012345' instances='all'/>
        with-undefined     | <S='a' with='b'/>
        apart-undefined    | <S='a' apart='vm:b'/>
        depend-cycle       | <S='a' with='b'/><S='b' depend='service:a'/>
        depend-cycle       | <S='a' with='a'/>
        apart-with         | <S='a' with='b' apart='b'/><S='b'/>
        apart-with         | <S='a' with='b'/><S='b'/><S='c' with='b' apart='a'/>
        apart-with         | <S='a' apart='a'/>
        apart-instances    | <S='a' instances='all'/><S='b' apart='a'/>
        with-instances     | <S='a' instances='all' with='b'/><S='b'/>
        with-domains       | <DOMAINS/><S='a' domain='one' with='b'/><S='b' domain='two'/>
        require-undefined  | <check name='gateway' program='true'/><S='a' require='gatway'/>
        check-name         | <check name='a b' program='true'/>
        check-name         | <check name='a' program='true'/><check name='a' program='false'/>
        parameter-missing  | <check name='a'/>
        amount             | <S='a' needs='memory=1.5G'/>
        amount             | <S='a' needs='cpu=1 cpu=2'/>
        needs-capacity     | <S='a' needs='memory=65G'/>
        needs-capacity     | <S='a' needs='gpu=1'/>
        """)
    void findsWhatCannotWork(String codes, String rm) {
        assertThat(findings(rm).stream().map(Problem::code))
                .containsExactlyInAnyOrder(codes.isEmpty() ? new String[0] : codes.split(" "));
    }

    @Test
    void namesTheLinesOfAContradiction() {
        assertThat(findings("<S='a'/>\n<S='b' with='a' apart='a'/>")).singleElement().asString()
                .contains("3:", "service:b is apart from service:a (line 2)");
    }

    @ParameterizedTest
    @CsvSource({"0,0", "1000,1000", "2048,2K", "8g,8G", "1536M,1536M", "1024T,1024T"})
    void printsAmountsAsTheyAreWritten(String written, String printed) {
        assertThat(Amounts.text(Amounts.parse("x=" + written).of("x"))).isEqualTo(printed);
    }

    private static List<Problem> findings(String rm) {
        String document = """
                <cluster name='c' config_version='1'><clusternodes><clusternode name='n1' nodeid='1' \
                capacity='memory=64G cpu=16'/><clusternode name='n2' nodeid='2'/><clusternode name='n3' nodeid='3'/>
                </clusternodes><rm>%s</rm></cluster>""".formatted(rm.replace("<S=", "<service name=")
                .replace("TYPE", "provider='heartbeat' type='Filesystem'")
                .replace("<IP/>", "<ip address='10.0.0.1'/>")
                .replace("<VIP/>", "<ocf name='vip' provider='heartbeat' type='IPaddr2' ip='10.0.0.1'/>")
                .replace("<DOMAINS/>", "<failoverdomains>" + domain("one", "n1") + domain("two", "n2")
                        + "</failoverdomains>"));
        return ClusterValidation.of(ClusterFile.parse(document.getBytes(UTF_8))).problems().stream()
                .filter(problem -> !problem.code().equals("node-unfenced")).toList();
    }

    private static String domain(String name, String node) {
        return "<failoverdomain name='" + name + "' restricted='1'><failoverdomainnode name='" + node
                + "'/></failoverdomain>";
    }
}

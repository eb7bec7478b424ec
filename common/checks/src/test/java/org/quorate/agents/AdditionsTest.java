package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;

class AdditionsTest {
    private static final String FILE = """
            <cluster><rm><resources><ip address='shared'/></resources><service name='db'><fs name='d'/>%s</service>
            <service name='web' with='db'><script name='old'>%s</script></service></rm></cluster>""";

    private static Element cluster(String inDb, String inWeb) {
        return ClusterFile.parse(FILE.formatted(inDb, inWeb).getBytes(StandardCharsets.UTF_8)).root().orElseThrow();
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        # in db        | in web                              | runs here | tested    | because
        ~~             | <ip address='a'/>                   | web       | ip        | the old script has run
        ~~             | <ip ref='shared'/>                  | web       | ip        | a reference counts too
        ~~             | <fs name='n'><script name='n'/></fs> | web      | fs script | a new disk may have the script
        ~~             | <ip address='a'/>                   | db        | ~~        | the script has not run here
        <fs name='n'/> | <script name='n'/>                  | web       | ~~        | its dependency may bring the file
        """)
    void keepsOnlyWhatHasYetToStart(String inDb, String inWeb, String running, String tested, String because) {
        var additions = new Additions(cluster("", ""), cluster(inDb, inWeb)).of(("service:" + running)::equals);

        assertThat(additions.stream().flatMap(ServiceSettings::subtree).map(Element::name)
                .filter(name -> !name.matches("cluster|rm|service")).collect(Collectors.joining(" ")))
                .as(because).isEqualTo(tested);
    }
}

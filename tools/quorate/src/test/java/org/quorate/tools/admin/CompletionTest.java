package org.quorate.tools.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.xml.ClusterFile;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.service.ServiceCommand;

class CompletionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        service move                    | SERVICE
        service move web                | NODE
        service move --timeout 5 -n web | NODE
        service move web --timeout      | TIME
        service move web node1          | ''
        node drain                      | NODE
        stop node1                      | NODE
        check --if-down                 | NODE
        agents                          | AGENT
        service                         | ''
        """)
    void knowsWhichKindOfNameComesNext(String words, String label) {
        assertThat(Completion.NextNames.next(List.of(words.split(" "))).label()).isEqualTo(label);
    }

    @Test
    void completesTheResourcesOfTheNamedService() {
        var names = new Names(ClusterFile.parse("""
                <cluster><rm><service name="web"><ip address="10.0.0.1"><script name="app"/></ip></service>
                <service name="db"><fs name="data"/></service></rm></cluster>""".getBytes(UTF_8)).root().orElseThrow());
        var next = Completion.NextNames.next(List.of("service", "restart", "--timeout", "5", "web"));

        assertThat(next.label()).isEqualTo("RESOURCE");
        assertThat(ServiceCommand.resourceNames(names, next.given().getFirst())).containsExactly("10.0.0.1", "app");
        assertThat(ServiceCommand.resourceNames(names, "absent")).isEmpty();
    }
}

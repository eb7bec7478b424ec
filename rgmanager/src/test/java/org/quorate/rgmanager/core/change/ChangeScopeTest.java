package org.quorate.rgmanager.core.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.Fixture;

class ChangeScopeTest {
    private static final String OLD = """
            <resources><script name='common'/></resources>
            <service name='a'><ip address='10.0.0.1'/><script ref='common'/></service>
            <service name='b'><script ref='common'/></service>
            <service name='c'><ip address='10.0.0.3'/></service>""";

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        # this       | becomes                                     | changed | held  | because
        <resources>  | <failoverdomains/><resources>               | ""      | ""    | no service is touched
        10.0.0.3     | 10.0.0.4                                    | c       | c     | only its own address changes
        10.0.0.1     | 10.0.0.2                                    | a       | a b   | b shares a script with a
        name='c'     | name='c' recovery='relocate'                | ""      | ""    | only rgmanager reads a policy
        name='c'     | name='d'                                    | c d     | c d   | one goes and one comes
        </resources> | </resources><vm name='v'/>                  | v       | v     | a new service holds no other
        """)
    void holdsOnlyWhatAChangeConcerns(String part, String replacement, String changed, String held, String because) {
        var scope = ChangeScope.of(Fixture.configuration(1, OLD),
                Fixture.configuration(1, OLD.replace(part, replacement)));

        assertThat(names(scope.changed())).as(because).isEqualTo(changed);
        assertThat(names(scope.held())).as(because).isEqualTo(held);
    }

    private static String names(Collection<ServiceName> services) {
        return services.stream().map(ServiceName::name).collect(Collectors.joining(" "));
    }
}

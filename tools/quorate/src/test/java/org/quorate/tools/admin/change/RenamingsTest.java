package org.quorate.tools.admin.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RenamingsTest {
    /** A service is written as its name, a colon, and one letter for each script. */
    private static Names names(String services) throws WrongInput {
        String xml = services.replaceAll("[A-Z]", "<script\tname='$0'/>")
                .replaceAll("(\\w+):([^ ]*)", "<service name='$1'>$2</service>");
        return new Draft(("<cluster name='c' config_version='1'><rm>" + xml + "</rm></cluster>")
                .getBytes(StandardCharsets.UTF_8)).names();
    }

    @ParameterizedTest(name = "{0} to {1}")
    @CsvSource(delimiter = '|', textBlock = """
        a:X       | b:X       | a>b
        a:        | b:        | a>b
        a:XYZ     | b:XYW     | a>b
        a:XS b:YS | d:YS c:XS | b>d a>c
        a:XS      | b:YS      | ''
        a:X       | a:Y b:X   | ''
        a:X b:Y   | c:XY      | ''
        a:S       | b:SX c:SY | ''
        """)
    void findsTheSuccessorOfARemovedService(String before, String after, String expected) throws WrongInput {
        assertThat(new Renamings(names(before), names(after)).steps().stream()
                .map(step -> Names.shortName(step.service()) + ">" + Names.shortName(step.resource()))
                .collect(Collectors.joining(" "))).isEqualTo(expected);
    }
}

package org.quorate.tools.admin.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class NodeReportTest {
    @Test
    void keepsNamesDistinctAndInsideTheirDirectory() {
        var names = List.of("agent-script-数据库.log", "agent-script-网站群.log", "apache:a b.log", "apache:a_b.log",
                "agent-ip-a%2F24.log", "..", "../../x", "a\nb", "库 ".repeat(63));
        String output = names.stream().map(name -> "file log " + Base64.getEncoder().encodeToString(
                name.getBytes(UTF_8)) + " eA==\n").collect(Collectors.joining("", "Welcome\n", ""));
        assertThat(NodeReport.parse(output).files().keySet()).hasSameSizeAs(names).contains("log/agent-ip-a%2F24.log")
                .allMatch(path -> path.matches("log/[^./][^/\n]*") && path.substring(4).getBytes(UTF_8).length < 256);
    }
}

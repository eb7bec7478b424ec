package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Build;

/** Adds the rarer subjects. They run among the others, because a case begins where the one before it has ended. */
@Tag("nightly")
@Tag("part-services")
class WholeTrioTest extends TrioTest implements VmCases, SafetyCases, FailedStartCases, ImportCases, CentralCases,
        LockAndFreezeCases, RollingUpdateCases {
    @Test
    @Order(14)
    void whatClustatSaysInJsonKeepsToItsSchema() throws IOException {
        var schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(Files.readString(Build.HOME.resolve("docs/clustat.schema.json")));
        for (int node : List.of(1, 2, 3)) {
            for (String service : List.of("web", "db", "alone", "vm:guest")) {
                String said = trio().at(node, "clustat", "--json", "--why", service).out();
                assertThat(schema.validate(Trio.json(said))).as(said).isEmpty();
                assertThat(Trio.json(said).path("why").path("decisions")).as(said).isNotEmpty();
            }
        }
    }
}

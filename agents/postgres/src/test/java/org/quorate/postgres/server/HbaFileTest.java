package org.quorate.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HbaFileTest {
    private static final Map<String, String> LINES = Map.of(
            "clients", "host all all all scram-sha-256 # not for quorate_replication",
            "old", "host replication,postgres quorate_replication all scram-sha-256",
            "own", "host replication,postgres quorate_replication samenet scram-sha-256",
            "node", "host replication,postgres quorate_replication ::a/128 scram-sha-256 # written by the cluster",
            "gone", "host replication,postgres quorate_replication ::b/128 scram-sha-256 # written by the cluster",
            "reject", "host replication,all quorate_replication all reject # written by the cluster");

    private static List<String> lines(String names) {
        return Stream.of(names.split(" ")).map(LINES::get).toList();
    }

    @Test
    void onlyTheRulesForClientsOnTheNetworkAreCompared() {
        assertThat(HbaFile.clientRules("""
                # host all all all trust
                local all all peer
                host replication all 10.0.0.2/32 md5
                host replication,all quorate_replication all reject # written by the cluster
                host all all 10.1.0.0/16 md5 # from cluster.conf
                host all backup 10.0.0.9/32 md5 # local
                host all "quorate_replication" 10.0.0.3/32 md5
                host all clerk,quorate_replication samenet md5
                  hostssl\tshop   all \\\r
                  10.0.0.0/8 md5 # local shops\r
                """)).containsExactly("host all clerk,quorate_replication samenet md5",
                        "hostssl shop all 10.0.0.0/8 md5");
    }

    @Test
    void aCopyNeedsNoOtherRulesFile(@TempDir Path folder) throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("hba.d")).resolve("a.conf"), "local all @admins peer\n");
        var file = Files.writeString(folder.resolve("pg_hba.conf"), "include_dir hba.d\nlocal all \"a @b\" peer\n");

        assertThat(HbaFile.standalone(file).lines()).containsExactly("# include_dir hba.d",
                "local all @" + folder + "/hba.d/admins peer", "local all \"a @b\" peer");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        clients                  | node reject clients
        old clients              | node reject clients
        clients gone node reject | clients node reject
        own clients              | own clients
        node reject clients own  | node clients own
        """)
    void onlyTheClustersLinesChange(String before, String after) {
        assertThat(List.of(before, after)).allSatisfy(names ->
                assertThat(HbaFile.admitting(lines(names), List.of("::a/128"), false)).isEqualTo(lines(after)));
    }
}

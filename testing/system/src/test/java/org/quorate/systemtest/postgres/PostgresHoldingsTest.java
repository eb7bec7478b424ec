package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.systemtest.postgres.PostgresNodes.Node;
import org.quorate.testing.Loopback;

/** The primary's list of what a switchover loses, compared with what one does lose. */
@Tag("installed")
@Tag("nightly")
@Tag("part-upkeep")
class PostgresHoldingsTest extends OnPostgresNodes {
    private static final String SLOTS = "select string_agg(slot_name, ' ' order by slot_name) from pg_replication_slots"
            + " where slot_name !~ '^quorate_'";
    private static final String ODD = "dbname='a/b?c=d 店'";

    static Stream<Path> newestAndOldest() {
        return Stream.of(NEWEST, DEBIAN);
    }

    @ParameterizedTest
    @MethodSource("newestAndOldest")
    void namesWhatASwitchoverLosesAndARestartKeeps(Path programs) throws IOException {
        create(programs, 2, "on");
        Stream.of(a, b).forEach(node -> node.configure("wal_level = logical", "allow_in_place_tablespaces = on"));
        cluster.form();
        assertThat(holdings(a)).isEqualTo("1 sole= copied= unlogged=");
        a.sql("select pg_create_logical_replication_slot('cdc', 'pgoutput')");
        a.sql("select pg_create_physical_replication_slot('barman', true)");
        a.sql("select pg_create_physical_replication_slot('idle')");
        a.sql("create tablespace far location ''");
        a.sql("create unlogged table cache (i serial primary key, s text) tablespace far; create unlogged sequence n;"
                + " insert into cache default values");
        a.sql("create database closed");
        in("closed", "create unlogged table hidden as select 1");
        a.sql("alter database closed allow_connections false");
        in("postgres", "create database \"a/b?c=d 店\"");
        in(ODD, "create unlogged table \"x, y\" as select 1; create unlogged table empty (i int primary key)");

        cluster.checkUntil(() -> holdings(b).contains("copied=barman,idle") && holdings(a).endsWith("public.n"));

        assertThat(holdings(a)).isEqualTo("1 sole=cdc copied=barman,idle"
                + " unlogged=\"a/b?c=d 店\".public.\"x, y\",closed.*,postgres.public.cache,postgres.public.n");
        a.succeeds("demote");
        a.succeeds("stop");
        assertThat(holdings(a)).contains("cdc");
        a.succeeds("start");
        cluster.promote(a);
        cluster.awaitSynchronous(b);
        assertThat(a.sql(SLOTS) + " " + a.sql("select count(*) from cache")).isEqualTo("barman cdc idle 1");

        switchOver(a, b);
        cluster.awaitSynchronous(a);
        assertThat(b.sql(SLOTS) + " " + b.sql("select count(*) from cache")).isEqualTo("barman idle 0");
        assertThat(b.sql("select slot_name from pg_replication_slots where restart_lsn is null")).isEqualTo("idle");
        b.sql("insert into cache default values");
        cluster.checkUntil(() -> holdings(b).endsWith("unlogged=postgres.public.cache,postgres.public.n"));
        b.sql("alter table cache set logged; drop sequence n");
        cluster.checkUntil(() -> holdings(b).equals("1 sole= copied=barman,idle unlogged=")
                && holdings(a).equals("1 sole= copied=barman,idle unlogged="));
    }

    /** By a file, since the name need not fit the encoding of a command line. */
    private void in(String database, String statement) throws IOException {
        var script = Files.writeString(a.root.resolve("script.sql"),
                "\\connect -reuse-previous=on \"" + database + "\"\n" + statement + ";\n");
        a.asOwner("psql -Xq -v ON_ERROR_STOP=1 -h " + a.root + " -p " + Loopback.PORT + " -f " + script);
    }

    private static String holdings(Node node) {
        return URLDecoder.decode(node.attribute("holdings"), StandardCharsets.UTF_8);
    }
}

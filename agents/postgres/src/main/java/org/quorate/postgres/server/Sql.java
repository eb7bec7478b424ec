package org.quorate.postgres.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.postgresql.Driver;
import org.postgresql.jdbcurlresolver.PgPassParser;
import org.quorate.postgres.host.Log;

/** A superuser's connection to the local server. Its commits wait for no replica, and nothing of it is logged. */
final class Sql implements AutoCloseable {
    /** Whatever the administrator has set for sessions. Not as options of the login, which would hide the defaults. */
    private static final String SETTINGS = """
            set synchronous_commit = local; set default_transaction_read_only = off; set search_path = pg_catalog;
            set default_transaction_isolation = 'read committed'; set statement_timeout = 0;
            set idle_session_timeout = 0; set log_statement = none; set log_min_duration_statement = -1;
            set log_min_duration_sample = -1; set log_transaction_sample_rate = 0; set log_duration = off;
            set log_min_error_statement = panic; set pg_stat_statements.track_utility = off; set jit = off;
            select set_config(name, '0', false) from pg_settings where name = 'transaction_timeout'""";

    private final Connection connection;

    /** Turns a row into a value. */
    interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** With a limit of zero, a statement may take for ever. */
    Sql(Postmaster server, String user, Duration limit) throws SQLException {
        this(server, user, "postgres", limit);
    }

    Sql(Postmaster server, String user, String database, Duration limit) throws SQLException {
        var socket = server.socket().orElseThrow(() ->
                new SQLException("unix_socket_directories must begin with a directory"));
        var properties = new Properties();
        properties.putAll(Map.of("user", user, "socketFactory", UnixSockets.class.getName(),
                "socketFactoryArg", socket.toString(), "sslmode", "disable", "gssEncMode", "disable",
                "socketTimeout", Long.toString(limit.toSeconds()), "preferQueryMode", "simple",
                "ApplicationName", "quorate_supervisor", "assumeMinServerVersion", "15"));
        // psql looks for these names in ~/.pgpass, and the driver only for the address below.
        Stream.of(socket.getParent().toString(), "localhost")
                .map(host -> PgPassParser.getPassword(host, Integer.toString(server.port()), database, user))
                .filter(Objects::nonNull).findFirst().ifPresent(password -> properties.put("password", password));
        connection = new Driver().connect("jdbc:postgresql://127.0.0.1/" + URLEncoder.encode(database, UTF_8),
                properties);
        try {
            run(SETTINGS);
        } catch (SQLException failure) {
            close();
            throw failure;
        }
    }

    static String literal(String text) {
        return "E'" + text.replaceAll("['\\\\]", "$0$0") + "'";
    }

    void run(String statements) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(statements);
        }
    }

    <T> List<T> rows(String query, Row<T> reader) throws SQLException {
        try (var statement = connection.createStatement(); var rows = statement.executeQuery(query)) {
            var values = new ArrayList<T>();
            while (rows.next()) {
                values.add(reader.read(rows));
            }
            return values;
        }
    }

    <T> T row(String query, Row<T> reader) throws SQLException {
        return rows(query, reader).getFirst();
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException failure) {
            Log.write("cannot close the connection: " + failure.getMessage());
        }
    }
}

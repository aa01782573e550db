package io.muster.world.sql;

import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import org.postgresql.PGConnection;
import org.postgresql.PGProperty;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.ssl.DefaultJavaSSLFactory;

import javax.sql.DataSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of connections to PostgreSQL, directly or through a pooler such as PgBouncer. */
final class PostgresServer
{
    /** After a failover a name may lead to the standby for a while. The driver refuses such a connection. */
    private static final String DEFAULTS = "ApplicationName=muster&connectTimeout=2&socketTimeout=10" +
        "&tcpKeepAlive=true&reWriteBatchedInserts=true&logServerErrorDetail=false" +
        "&targetServerType=primary&hostRecheckSeconds=1";
    /** The server ends the transaction of a frozen node, so that its locks do not stop the other nodes. */
    private static final List<String> TIMEOUTS =
        List.of("lock_timeout = '3s'", "idle_in_transaction_session_timeout = '5s'");
    /** The names of the driver by their letters, so that {@code sslMode} and libpq's {@code connect_timeout} work. */
    private static final Map<String, String> NAMES = Stream.of(PGProperty.values()).map(PGProperty::getName)
        .collect(Collectors.toMap(PostgresServer::lettersOf, (name) -> name, (first, second) -> first));
    private static final String ABOUT_TLS = ".*(ssl|tls|cert|verify).*|sl+mode";
    /** Parameters of other drivers, without which the connection is as secure as was meant. */
    private static final String ASKS_FOR_NO_PROTECTION =
        "(use|require)?(ssl|tls)=(false|0|no|off|disabled?)|ssl(compression|sni)=.*";

    private final Map<String, String> parameters = new LinkedHashMap<>();
    private final List<String> unknown = new ArrayList<>();
    private final DatabaseUrl url;
    private final String address;

    /** @throws io.muster.node.error.CodedException DATABASE_URL_INVALID if a misspelt parameter leaves TLS in doubt. */
    PostgresServer(final DatabaseUrl url)
    {
        this.url = url;
        final String[] parts = url.toString().split("\\?", 2);
        address = parts[0];
        String misspelt = null;
        for (final String parameter : (DEFAULTS + (parts.length > 1 ? "&" + parts[1] : "")).split("&+"))
        {
            final String[] pair = parameter.split("=", 2);
            final String name = NAMES.get(lettersOf(pair[0]));
            if (name != null)
            {
                parameters.put(name, pair.length > 1 ? pair[1] : "");
            }
            else
            {
                unknown.add(pair[0]);
                if (lettersOf(pair[0]).matches(ABOUT_TLS) && !lettersOf(parameter).matches(ASKS_FOR_NO_PROTECTION))
                {
                    misspelt = pair[0];
                }
            }
        }
        chooseMode();
        chooseAuthorities();
        if (misspelt != null && !"verify-full".equals(parameters.get("sslmode")))
        {
            throw ErrorCode.DATABASE_URL_INVALID.exception(url + ": the driver has no parameter " + misspelt +
                ", so the connection would not be secured; use sslmode and sslrootcert");
        }
    }

    private static String lettersOf(final String name)
    {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
    }

    /**
     * Verifies the certificate of each server on another machine, unless the URL chooses another check or none. The
     * mode {@code require} in the URLs of providers would accept any certificate. The variables of libpq also reach the
     * shards, whose URLs are stored.
     */
    private void chooseMode()
    {
        Map.of("sslmode", "PGSSLMODE", "sslrootcert", "PGSSLROOTCERT").forEach((name, variable) ->
            parameters.computeIfAbsent(name, (absent) -> System.getenv(variable)));

        final String mode = parameters.getOrDefault("sslmode", "prefer").toLowerCase(Locale.ROOT);
        final boolean isUnverified = mode.matches("allow|prefer") ||
            mode.equals("require") && !parameters.containsKey("sslrootcert") && !parameters.containsKey("sslfactory");
        if (isUnverified && !Stream.of(address.split("/")[2].split(",")).allMatch(Endpoint::isLoopback))
        {
            parameters.put("sslmode", "verify-full");
        }
    }

    /** Without a file of authorities the driver cannot verify at all. The JDK's own then stand in, as for libpq. */
    private void chooseAuthorities()
    {
        final boolean isSystem = parameters.remove("sslrootcert", "system");
        if (isSystem)
        {
            parameters.putIfAbsent("sslmode", "verify-full");
        }
        if (isSystem || "verify-full".equals(parameters.get("sslmode")) && !parameters.containsKey("sslrootcert") &&
            !Files.exists(Path.of(System.getProperty("user.home"), ".postgresql", "root.crt")))
        {
            parameters.putIfAbsent("sslfactory", DefaultJavaSSLFactory.class.getName());
        }
    }

    /** Returns a sentence if the URL has parameters without an effect. */
    Optional<String> doubt()
    {
        return unknown.isEmpty() ? Optional.empty() :
            Optional.of("the driver of PostgreSQL does not know, and ignores, " + String.join(", ", unknown));
    }

    /**
     * Returns the statements that begin a transaction. A pooler gives each transaction another session, and refuses
     * settings at the login. The parameter {@code options} replaces the time-outs that it names.
     */
    String beginning(final boolean isWrite)
    {
        final String options = parameters.getOrDefault("options", "");
        return Stream.concat(
            Stream.of("SET TRANSACTION ISOLATION LEVEL " + (isWrite ? "READ COMMITTED" : "REPEATABLE READ, READ ONLY")),
            TIMEOUTS.stream().filter((it) -> !options.contains(it.split(" ")[0])).map((it) -> "SET LOCAL " + it))
            .collect(Collectors.joining("; "));
    }

    /** Returns a source of connections. @param password is asked for each connection, since it may be rotated. */
    DataSource dataSource(final Supplier<String> password)
    {
        final PGSimpleDataSource source = new PGSimpleDataSource()
        {
            private static final long serialVersionUID = 1;

            @Override
            public Connection getConnection() throws SQLException
            {
                return fitToPooler(getConnection(getUser(), password.get()));
            }
        };
        try
        {
            source.setUrl(parameters.entrySet().stream().map(Object::toString)
                .collect(Collectors.joining("&", "jdbc:" + address + "?", "")));
        }
        catch (final IllegalArgumentException ex)
        {
            throw ErrorCode.DATABASE_URL_INVALID.exception(url + " is not a valid URL of PostgreSQL");
        }
        return source;
    }

    /**
     * Behind a pooler, the name of a prepared statement may be that of another client's statement. A pooler shows by
     * the process id that it has invented for the login.
     */
    private Connection fitToPooler(final Connection connection) throws SQLException
    {
        final PGConnection driver = connection.unwrap(PGConnection.class);
        try (Statement statement = connection.createStatement();
            ResultSet process = statement.executeQuery("SELECT pg_backend_pid()"))
        {
            if (process.next() && process.getInt(1) != driver.getBackendPID() &&
                !parameters.containsKey("prepareThreshold"))
            {
                driver.setPrepareThreshold(0);
            }
            return connection;
        }
        catch (final SQLException ex)
        {
            connection.close();
            throw ex;
        }
    }
}

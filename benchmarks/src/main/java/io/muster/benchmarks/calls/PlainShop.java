package io.muster.benchmarks.calls;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.muster.node.Await;
import io.muster.world.sql.LocalPostgres;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The reference: an HTTP handler with one JDBC transaction for each purchase. It has a receipt and a ledger, but no
 * login, no limits and no capture. SQLite has one writer, so the thread of the server runs the handler. For
 * PostgreSQL a pool of threads does, each with a connection.
 */
final class PlainShop implements AutoCloseable
{
    private static final int POSTGRES_CONNECTIONS = 16;
    private static final String SCHEMA = """
        CREATE TABLE receipts (owner bigint, number bigint, reply bigint, PRIMARY KEY (owner, number)) WITHOUT ROWID;
        CREATE TABLE documents (owner bigint PRIMARY KEY, contents text);
        CREATE TABLE balances (owner bigint, asset text, amount bigint, PRIMARY KEY (owner, asset)) WITHOUT ROWID;
        CREATE TABLE ledger (owner bigint, entry bigint, time_ms bigint, asset text, delta bigint, balance bigint,
            PRIMARY KEY (owner, entry)) WITHOUT ROWID""";

    private final BlockingQueue<Till> tills = new LinkedBlockingQueue<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(POSTGRES_CONNECTIONS);
    private final HttpServer server;

    PlainShop(final Path file) throws IOException, SQLException
    {
        this(SCHEMA, List.of(DriverManager.getConnection(
            "jdbc:sqlite:" + file + "?journal_mode=WAL&synchronous=FULL&jdbc.get_generated_keys=false")));
    }

    static PlainShop on(final LocalPostgres postgres) throws IOException, SQLException
    {
        postgres.createDatabase("plain");
        final List<Connection> connections = new ArrayList<>();
        while (connections.size() < POSTGRES_CONNECTIONS)
        {
            connections.add(postgres.connect("plain"));
        }
        return new PlainShop(SCHEMA.replace(" WITHOUT ROWID", ""), connections);
    }

    private PlainShop(final String schema, final List<Connection> connections) throws IOException, SQLException
    {
        try (Statement statement = connections.getFirst().createStatement())
        {
            statement.executeUpdate(schema);
        }
        for (final Connection connection : connections)
        {
            connection.setAutoCommit(false);
            tills.add(new Till(connection, new HashMap<>()));
        }
        System.setProperty("sun.net.httpserver.nodelay", "true");
        System.setProperty("sun.net.httpserver.maxIdleConnections", "1024");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1024);
        server.createContext("/buy", this::handle);
        server.setExecutor(connections.size() > 1 ? threads : null);
        server.start();
    }

    InetSocketAddress address()
    {
        return server.getAddress();
    }

    private void handle(final HttpExchange exchange) throws IOException
    {
        final Till till = tills.remove();
        try (exchange)
        {
            final JsonNode request = JSON.readTree(exchange.getRequestBody());
            final byte[] reply = till.buy(request.path("owner").asLong(), request.path("number").asLong())
                .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, reply.length);
            exchange.getResponseBody().write(reply);
        }
        catch (final SQLException ex)
        {
            throw new IOException(ex);
        }
        finally
        {
            tills.add(till);
        }
    }

    /** No purchase may be in flight. */
    long hats() throws SQLException
    {
        Await.within(1_000, () -> !tills.isEmpty());
        return Long.parseLong(tills.element().run("SELECT sum(amount) FROM balances WHERE asset = 'hat'"));
    }

    @Override
    public void close()
    {
        server.stop(0);
        threads.close();
        tills.forEach((it) -> CloseHelper.close(it.connection));
    }

    /** A connection with its prepared statements. */
    private record Till(Connection connection, Map<String, PreparedStatement> statements)
    {
        String buy(final long owner, final long number) throws SQLException, IOException
        {
            final String stored = run("SELECT contents FROM documents WHERE owner = ?", owner);
            final int bought = 1 + (stored == null ? 0 : JSON.readTree(stored).path("bought").asInt());
            add(owner, 2 * number, "coins", -1);
            add(owner, 2 * number + 1, "hat", 1);
            run("INSERT INTO documents VALUES (?, ?) ON CONFLICT (owner) DO UPDATE SET contents = excluded.contents",
                owner, "{\"bought\":" + bought + "}");
            run("INSERT INTO receipts VALUES (?, ?, ?)", owner, number, bought);
            connection.commit();
            return "{\"bought\":" + bought + "}";
        }

        private void add(final long owner, final long entry, final String asset, final long delta) throws SQLException
        {
            final String balance = run("INSERT INTO balances VALUES (?, ?, ?) ON CONFLICT (owner, asset) " +
                "DO UPDATE SET amount = balances.amount + excluded.amount RETURNING amount", owner, asset, delta);
            run("INSERT INTO ledger VALUES (?, ?, ?, ?, ?, ?)", owner, entry, System.currentTimeMillis(), asset, delta,
                Long.parseLong(balance));
        }

        /** Returns the first value of the result, or null. */
        String run(final String sql, final Object... values) throws SQLException
        {
            if (!statements.containsKey(sql))
            {
                statements.put(sql, connection.prepareStatement(sql));
            }
            final PreparedStatement statement = statements.get(sql);
            for (int i = 0; i < values.length; i++)
            {
                statement.setObject(i + 1, values[i]);
            }
            try (ResultSet row = statement.execute() ? statement.getResultSet() : null)
            {
                return row != null && row.next() ? row.getString(1) : null;
            }
        }
    }
}

package io.muster.benchmarks.calls;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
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
import java.util.HashMap;
import java.util.Map;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The reference: an HTTP handler with one JDBC transaction for each purchase. It has a receipt and a ledger, but no
 * login, no limits and no capture. SQLite has one writer, so the thread of the server runs the handler.
 */
final class PlainShop implements AutoCloseable
{
    private static final String SCHEMA = """
        CREATE TABLE receipts (owner, number, reply, PRIMARY KEY (owner, number)) WITHOUT ROWID;
        CREATE TABLE documents (owner PRIMARY KEY, contents);
        CREATE TABLE balances (owner, asset, amount, PRIMARY KEY (owner, asset)) WITHOUT ROWID;
        CREATE TABLE ledger (owner, entry, time_ms, asset, delta, balance, PRIMARY KEY (owner, entry)) WITHOUT ROWID""";

    private final Map<String, PreparedStatement> statements = new HashMap<>();
    private final Connection connection;
    private final HttpServer server;

    PlainShop(final Path file) throws IOException, SQLException
    {
        connection = DriverManager.getConnection(
            "jdbc:sqlite:" + file + "?journal_mode=WAL&synchronous=FULL&jdbc.get_generated_keys=false");
        try (Statement statement = connection.createStatement())
        {
            statement.executeUpdate(SCHEMA);
        }
        connection.setAutoCommit(false);
        System.setProperty("sun.net.httpserver.nodelay", "true");
        System.setProperty("sun.net.httpserver.maxIdleConnections", "1024");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1024);
        server.createContext("/buy", this::handle);
        server.start();
    }

    InetSocketAddress address()
    {
        return server.getAddress();
    }

    private void handle(final HttpExchange exchange) throws IOException
    {
        try (exchange)
        {
            final JsonNode request = JSON.readTree(exchange.getRequestBody());
            final byte[] reply = buy(request.path("owner").asLong(), request.path("number").asLong())
                .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, reply.length);
            exchange.getResponseBody().write(reply);
        }
        catch (final SQLException ex)
        {
            throw new IOException(ex);
        }
    }

    private synchronized String buy(final long owner, final long number) throws SQLException, IOException
    {
        final String stored = run("SELECT contents FROM documents WHERE owner = ?", owner);
        final int bought = 1 + (stored == null ? 0 : JSON.readTree(stored).path("bought").asInt());
        add(owner, 2 * number, "coins", -1);
        add(owner, 2 * number + 1, "hat", 1);
        run("INSERT OR REPLACE INTO documents VALUES (?, ?)", owner, "{\"bought\":" + bought + "}");
        run("INSERT INTO receipts VALUES (?, ?, ?)", owner, number, bought);
        connection.commit();
        return "{\"bought\":" + bought + "}";
    }

    private void add(final long owner, final long entry, final String asset, final long delta) throws SQLException
    {
        final String balance = run("INSERT INTO balances VALUES (?, ?, ?) ON CONFLICT (owner, asset) " +
            "DO UPDATE SET amount = amount + excluded.amount RETURNING amount", owner, asset, delta);
        run("INSERT INTO ledger VALUES (?, ?, ?, ?, ?, ?)", owner, entry, System.currentTimeMillis(), asset, delta,
            balance);
    }

    synchronized long hats() throws SQLException
    {
        return Long.parseLong(run("SELECT sum(amount) FROM balances WHERE asset = 'hat'"));
    }

    /** Returns the first value of the result, or null. */
    private String run(final String sql, final Object... values) throws SQLException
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

    @Override
    public void close()
    {
        server.stop(0);
        CloseHelper.close(connection);
    }
}

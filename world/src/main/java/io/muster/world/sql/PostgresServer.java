package io.muster.world.sql;

import io.muster.node.error.ErrorCode;
import org.postgresql.ds.PGSimpleDataSource;

import javax.sql.DataSource;

/** The settings of connections to PostgreSQL. */
final class PostgresServer
{
    /** The server ends the transaction of a frozen node, so that its locks do not stop the other nodes. */
    private static final String DEFAULTS = "ApplicationName=muster&connectTimeout=2&socketTimeout=10" +
        "&tcpKeepAlive=true&reWriteBatchedInserts=true&logServerErrorDetail=false" +
        "&options=-c%20lock_timeout=3s%20-c%20idle_in_transaction_session_timeout=5s";

    private PostgresServer()
    {
    }

    /** Returns a source of connections. Parameters of the URL follow the defaults, and so replace them. */
    static DataSource dataSource(final DatabaseUrl url, final String password)
    {
        final String[] parts = url.toString().split("\\?", 2);
        final PGSimpleDataSource source = new PGSimpleDataSource();
        try
        {
            source.setUrl("jdbc:" + parts[0] + "?" + DEFAULTS + (parts.length > 1 ? "&" + parts[1] : ""));
        }
        catch (final IllegalArgumentException ex)
        {
            throw ErrorCode.DATABASE_URL_INVALID.exception(url + " is not a valid URL of PostgreSQL");
        }
        source.setPassword(password);
        return source;
    }
}

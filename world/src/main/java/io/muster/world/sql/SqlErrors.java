package io.muster.world.sql;

import io.muster.world.sql.DatabaseException.Failure;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;

/**
 * The meaning of the errors of both drivers. An error counts as a rejection only if the values of the request cause it.
 * Any other error, such as a full disk or a missing table, would hit every owner, and passes when an operator repairs
 * the database.
 */
final class SqlErrors
{
    private static final String UNTRUSTED_HINT = "; name the authority of the server's certificate with sslrootcert";
    private static final String PLAIN_HINT = " Turn it on there, or see docs/operating/databases.md#tls";

    private SqlErrors()
    {
    }

    static DatabaseException of(final DatabaseUrl url, final SQLException error, final boolean isCommit)
    {
        final SQLException cause = causeOf(error);
        final Failure failure = cause instanceof SQLiteException sqlite ? ofSqlite(sqlite) : ofPostgres(cause);
        // 25P03: the server had ended the idle transaction before the commit arrived.
        final boolean isInDoubt = isCommit && failure == Failure.AWAY && !"25P03".equals(cause.getSQLState());
        return new DatabaseException(isInDoubt ? Failure.UNKNOWN : failure,
            url + ": " + String.valueOf(cause.getMessage()).lines().findFirst().orElse("") +
            (cause.getCause() instanceof SSLHandshakeException ? UNTRUSTED_HINT :
            String.valueOf(cause.getMessage()).contains("does not support SSL") ? PLAIN_HINT : ""), cause);
    }

    /** True if waiting does not help: the file is no database, or the database or a privilege does not exist. */
    static boolean isUnusable(final SQLException error)
    {
        return error instanceof SQLiteException sqlite ? List.of(SQLiteErrorCode.SQLITE_NOTADB,
            SQLiteErrorCode.SQLITE_CORRUPT, SQLiteErrorCode.SQLITE_CANTOPEN, SQLiteErrorCode.SQLITE_READONLY)
            .contains(primaryCodeOf(sqlite)) : String.valueOf(error.getSQLState()).matches("3D...|3F...|42...");
    }

    /** The pool wraps the error of its last attempt to connect, and the error of a batch quotes the values. */
    private static SQLException causeOf(final SQLException error)
    {
        final boolean isWrapper =
            error instanceof SQLTransientConnectionException || error instanceof BatchUpdateException;
        return isWrapper && error.getCause() instanceof SQLException cause ? cause : error;
    }

    private static Failure ofSqlite(final SQLiteException error)
    {
        return switch (primaryCodeOf(error))
        {
            case SQLITE_BUSY, SQLITE_LOCKED -> Failure.CONTENDED;
            case SQLITE_TOOBIG, SQLITE_MISMATCH -> Failure.REJECTED;
            case SQLITE_CONSTRAINT -> error.getResultCode() == SQLiteErrorCode.SQLITE_CONSTRAINT_UNIQUE ||
                error.getResultCode() == SQLiteErrorCode.SQLITE_CONSTRAINT_PRIMARYKEY ?
                Failure.DUPLICATE_KEY : Failure.REJECTED;
            default -> Failure.AWAY;
        };
    }

    private static SQLiteErrorCode primaryCodeOf(final SQLiteException error)
    {
        return SQLiteErrorCode.getErrorCode(error.getResultCode().code & 0xFF);
    }

    private static Failure ofPostgres(final SQLException error)
    {
        final String state = String.valueOf(error.getSQLState());
        // PgBouncer has the state 08P01 for all its errors.
        if (state.startsWith("28") ||
            (state + error.getMessage()).matches("(?s)08004.*password.*|08P01.*authentication failed.*"))
        {
            return Failure.PASSWORD_WRONG;
        }
        // 0A000: a migration has added a column to the result of a prepared statement, which the driver prepares again.
        if (state.matches("40001|40P01|55P03|0A000"))
        {
            return Failure.CONTENDED;
        }
        if (state.matches("22...|23...|54...|P0001"))
        {
            return "23505".equals(state) ? Failure.DUPLICATE_KEY : Failure.REJECTED;
        }
        return Failure.AWAY;
    }
}

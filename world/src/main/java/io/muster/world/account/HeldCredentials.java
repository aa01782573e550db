package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.world.sql.Sql;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HexFormat;

/**
 * Keeps the credentials of a deleted account out of use until its ban or mute ends, so that a deletion lifts neither.
 * <p>
 * A held credential is a row of {@code account_credentials} that no login finds, also none of an earlier release. The
 * row has the negated id of the account, a hash in place of issuer and subject, and the sanction's end as its time.
 */
final class HeldCredentials
{
    private static final String KIND = "HELD";

    private HeldCredentials()
    {
    }

    /** Holds the credentials of a locked account if it has a sanction, and removes the holds that have ended. */
    static void hold(final Sql sql, final long accountId, final long untilMs, final long nowMs) throws SQLException
    {
        sql.update("DELETE FROM account_credentials WHERE account_id < 0 AND created_ms <= ?", nowMs);
        if (untilMs <= nowMs)
        {
            return;
        }

        for (final String hash : sql.list("SELECT kind, issuer, subject FROM account_credentials WHERE account_id = ?",
            (row) -> hashOf(row.getString(1), row.getString(2), row.getString(3)), accountId))
        {
            sql.update("INSERT INTO account_credentials VALUES (?, ?, ?, '', ?, ?) ON CONFLICT DO NOTHING",
                -accountId, Digests.of(hash), KIND, hash, untilMs);
        }
    }

    /** Returns true if the account had held credentials. */
    static boolean release(final Sql sql, final long accountId) throws SQLException
    {
        return sql.update("DELETE FROM account_credentials WHERE account_id = ?", -accountId) > 0;
    }

    /** Refuses a held credential with ACCOUNT_BANNED. */
    static void requireFree(final Sql sql, final CredentialKey key, final long nowMs) throws SQLException
    {
        final Long untilMs = sql.first("SELECT created_ms FROM account_credentials WHERE subject = ? AND kind = ?",
            (row) -> row.getLong(1), hashOf(key.kind().name(), key.issuer(), key.subject()), KIND);
        if (untilMs != null && untilMs > nowMs)
        {
            throw new AccountRefusal(RefusalCode.ACCOUNT_BANNED, untilMs == AccountRow.FOREVER ? 0 : untilMs,
                "the credential belongs to an account that was deleted during a ban or mute");
        }
    }

    private static String hashOf(final String kind, final String issuer, final String subject)
    {
        return HexFormat.of().formatHex(
            Digests.sha256(String.join("\n", kind, issuer, subject).getBytes(StandardCharsets.UTF_8)));
    }
}

package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.NameKey;
import io.muster.node.link.ClusterRules;
import io.muster.world.sql.Schema;
import io.muster.world.sql.Sql;

import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.List;

/**
 * The schema of the database of accounts, and the statements for accounts and credentials. A transaction locks the row
 * of an account before it changes anything that belongs to the account.
 */
final class AccountTables
{
    static final Schema.Step RENAMES = Schema.Step.from(ClusterRules.FAIR_PLAY,
        Schema.Step.of("CREATE TABLE account_renames (account_id bigint PRIMARY KEY, renamed_ms bigint NOT NULL)"));
    static final Schema SCHEMA = new Schema("accounts", List.of(Schema.Step.of(
        """
        CREATE TABLE accounts (id bigint PRIMARY KEY, name text NOT NULL, name_high bigint, name_low bigint,
        password text NOT NULL, key_epoch integer NOT NULL DEFAULT 0, logins bigint NOT NULL DEFAULT 0,
        created_ms bigint NOT NULL, last_login_ms bigint NOT NULL DEFAULT 0, created_call bigint NOT NULL,
        last_call bigint NOT NULL DEFAULT 0, ban_until_ms bigint NOT NULL DEFAULT 0,
        ban_reason text NOT NULL DEFAULT '', deleted_ms bigint NOT NULL DEFAULT 0, UNIQUE (name_high, name_low))""",
        """
        CREATE TABLE account_credentials (account_id bigint NOT NULL, id bigint NOT NULL, kind text NOT NULL,
        issuer text NOT NULL, subject text NOT NULL, created_ms bigint NOT NULL, PRIMARY KEY (account_id, id),
        UNIQUE (subject, kind, issuer))""",
        """
        CREATE TABLE account_tokens (account_id bigint NOT NULL, number bigint NOT NULL, hash bytea NOT NULL,
        credential_id bigint NOT NULL, key_epoch integer NOT NULL, origin bigint NOT NULL, expires_ms bigint NOT NULL,
        PRIMARY KEY (account_id, number))""",
        """
        CREATE TABLE account_guesses (account_id bigint NOT NULL, origin bigint NOT NULL, guess integer NOT NULL,
        time_ms bigint NOT NULL, PRIMARY KEY (account_id, origin, guess))""",
        """
        CREATE TABLE account_revocations (account_id bigint PRIMARY KEY, key_epoch integer NOT NULL,
        code text NOT NULL)""",
        "CREATE TABLE account_deletions (account_id bigint PRIMARY KEY)"), RENAMES));

    private static final SecureRandom RANDOM = new SecureRandom();
    /** JavaScript holds an id below this bound exactly. */
    private static final long ID_BOUND = 1L << 53;

    /** A credential, and the account to which it belongs. */
    record LinkedAccount(AccountRow account, long credentialId)
    {
    }

    private AccountTables()
    {
    }

    /** Returns an account, or null. */
    static AccountRow find(final Sql sql, final long id) throws SQLException
    {
        return sql.first("SELECT * FROM accounts WHERE id = ?", AccountRow::of, id);
    }

    /** Returns the account with a name, or null. */
    static AccountRow find(final Sql sql, final NameKey name) throws SQLException
    {
        return sql.first(
            "SELECT * FROM accounts WHERE name_high = ? AND name_low = ?", AccountRow::of, name.high(), name.low());
    }

    /** Returns the account of a credential, or null. */
    static LinkedAccount find(final Sql sql, final CredentialKey key) throws SQLException
    {
        return sql.first("SELECT a.*, c.id AS credential_id FROM account_credentials c JOIN accounts a " +
            "ON a.id = c.account_id WHERE c.subject = ? AND c.kind = ? AND c.issuer = ?",
            (row) -> new LinkedAccount(AccountRow.of(row), row.getLong("credential_id")),
            key.subject(), key.kind().name(), key.issuer());
    }

    /** Returns an account, or refuses with ACCOUNT_UNKNOWN. */
    static AccountRow get(final Sql sql, final long id) throws SQLException
    {
        return known(find(sql, id));
    }

    /** Locks and returns an account, or refuses with ACCOUNT_UNKNOWN. */
    static AccountRow lock(final Sql sql, final long id) throws SQLException
    {
        return known(sql.first("SELECT * FROM accounts WHERE id = ?" + sql.forUpdate(), AccountRow::of, id));
    }

    private static AccountRow known(final AccountRow account)
    {
        AccountRefusal.require(account != null, RefusalCode.ACCOUNT_UNKNOWN);
        return account;
    }

    /** Creates an account without credentials. @return its id. */
    static long create(
        final Sql sql, final String name, final NameKey key, final String password, final long call, final long nowMs)
        throws SQLException
    {
        final long id = RANDOM.nextLong(1, ID_BOUND);
        sql.update("INSERT INTO accounts (id, name, name_high, name_low, password, created_ms, created_call) " +
            "VALUES (?, ?, ?, ?, ?, ?, ?)", id, name, key.high(), key.low(), password, nowMs, call);
        return id;
    }

    static void setPassword(final Sql sql, final long id, final String hash) throws SQLException
    {
        sql.update("UPDATE accounts SET password = ? WHERE id = ?", hash, id);
    }

    /** Adds a credential to an account. @return the id of the credential. */
    static long link(final Sql sql, final long accountId, final CredentialKey key, final long nowMs) throws SQLException
    {
        final long id = RANDOM.nextLong(1, ID_BOUND);
        HeldCredentials.requireFree(sql, key, nowMs);
        sql.update("INSERT INTO account_credentials VALUES (?, ?, ?, ?, ?, ?)",
            accountId, id, key.kind().name(), key.issuer(), key.subject(), nowMs);
        return id;
    }

    /** Removes a credential other than the last one, with the tokens of its logins. @return false if it is unknown. */
    static boolean unlink(final Sql sql, final long accountId, final long credentialId) throws SQLException
    {
        final List<Credential> others =
            credentials(sql, accountId).stream().filter((it) -> it.id() != credentialId).toList();
        AccountRefusal.require(!others.isEmpty(), RefusalCode.CREDENTIAL_LAST);
        sql.update("DELETE FROM account_tokens WHERE account_id = ? AND credential_id = ?", accountId, credentialId);
        if (others.stream().noneMatch(Credential::usesPassword))
        {
            setPassword(sql, accountId, "");
            Guesses.forget(sql, accountId);
        }
        return sql.update(
            "DELETE FROM account_credentials WHERE account_id = ? AND id = ?", accountId, credentialId) > 0;
    }

    static List<Credential> credentials(final Sql sql, final long accountId) throws SQLException
    {
        return sql.list("SELECT * FROM account_credentials WHERE account_id = ? ORDER BY created_ms, id", (row) ->
        {
            final CredentialKind kind = CredentialKind.valueOf(row.getString("kind"));
            final boolean isMasked = kind == CredentialKind.DEVICE || kind == CredentialKind.NAME;
            return new Credential(row.getLong("id"), kind, row.getString("issuer"),
                isMasked ? "" : row.getString("subject"), row.getLong("created_ms"));
        }, accountId);
    }

    static Account describe(final Sql sql, final long id, final long nowMs) throws SQLException
    {
        final AccountRow row = get(sql, id);
        final boolean isBanned = row.isBanned(nowMs);
        final AccountState state = !row.isDeleted() ? isBanned ? AccountState.BANNED : AccountState.ACTIVE :
            Deletions.isPending(sql, id) ? AccountState.DELETING : AccountState.DELETED;
        return new Account(id, row.name(), state, row.createdMs(), row.lastLoginMs(), isBanned ? row.banReason() : "",
            isBanned ? row.banEndMs() : 0, credentials(sql, id));
    }
}

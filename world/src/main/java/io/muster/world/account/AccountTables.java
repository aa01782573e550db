package io.muster.world.account;

import io.muster.codecs.Capability;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.NameKey;
import io.muster.world.sql.Schema;
import io.muster.world.sql.Sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The accounts in SQL: the schema, and the statements of one transaction.
 * <p>
 * A held credential is a row of {@code account_credentials} that no login finds, also none of an earlier release. The
 * row has the negated id of the account, a digest in place of issuer and subject, and the sanction's end as its time.
 */
record AccountTables(Sql sql) implements AccountRows
{
    static final Schema.Step RENAMES_AND_MAIL = Schema.Step.onceAccepted(Schema.Step.of(
        "CREATE TABLE account_renames (account_id bigint PRIMARY KEY, renamed_ms bigint NOT NULL)",
        """
        CREATE TABLE account_codes (account_id bigint NOT NULL, asking_call bigint NOT NULL, hash bytea NOT NULL,
        credential_id bigint NOT NULL, key_epoch integer NOT NULL, sent_ms bigint NOT NULL, expires_ms bigint NOT NULL,
        PRIMARY KEY (account_id, asking_call))""",
        "CREATE TABLE account_addresses (account_id bigint PRIMARY KEY, verified_credential_id bigint NOT NULL)",
        "CREATE INDEX accounts_by_age ON accounts (created_ms, id)"));
    static final Schema.Step NUMBERS_AND_EVENTS = Schema.Step.from(Capability.ONE_BEHAVIOUR.level(), Schema.Step.of(
        """
        CREATE TABLE account_numbers (account_id bigint NOT NULL, name text NOT NULL, number bigint NOT NULL,
        PRIMARY KEY (account_id, name))""",
        """
        CREATE TABLE account_events (account_id bigint NOT NULL, number bigint NOT NULL, time_ms bigint NOT NULL,
        line text NOT NULL, PRIMARY KEY (account_id, number))"""));
    static final Schema.Step FORMERS = Schema.Step.from(Capability.ONE_BEHAVIOUR.level(), Schema.Step.of(
        """
        CREATE TABLE account_formers (account_id bigint NOT NULL, place integer NOT NULL, id bigint NOT NULL,
        kind text NOT NULL, digest text NOT NULL, until_ms bigint NOT NULL, PRIMARY KEY (account_id, place))""",
        "CREATE INDEX account_formers_by_digest ON account_formers (digest)",
        "CREATE INDEX account_formers_by_end ON account_formers (until_ms) WHERE kind = 'EMAIL'",
        "CREATE INDEX account_numbers_by_deletion ON account_numbers (number) WHERE name = 'DELETION_MS'"));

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
        "CREATE TABLE account_deletions (account_id bigint PRIMARY KEY)"),
        RENAMES_AND_MAIL, NUMBERS_AND_EVENTS, FORMERS));

    /** Accounts that one search for bans reads. No index has the bans, so this number bounds a statement's time. */
    private static final int SCANNED_MAX = 50_000;
    private static final String HELD = "HELD";
    private static final String REVOCATIONS =
        "SELECT r.*, a.ban_until_ms, a.deleted_ms FROM account_revocations r JOIN accounts a ON a.id = r.account_id ";

    /** Carries the error of a statement through the rules of accounts, to {@link SqlAccounts}. */
    static final class StatementFailure extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        StatementFailure(final SQLException cause)
        {
            super(null, cause, false, false);
        }
    }

    private interface SqlCall<T>
    {
        T run() throws SQLException;
    }

    @Override
    public boolean hasRenamesAndMail()
    {
        return call(() -> sql.has(RENAMES_AND_MAIL));
    }

    @Override
    public boolean hasNumbersAndEvents()
    {
        return call(() -> sql.has(NUMBERS_AND_EVENTS));
    }

    @Override
    public AccountRow find(final long id)
    {
        return first("SELECT * FROM accounts WHERE id = ?", AccountTables::accountOf, id);
    }

    @Override
    public AccountRow findLocked(final long id)
    {
        return first("SELECT * FROM accounts WHERE id = ?" + sql.forUpdate(), AccountTables::accountOf, id);
    }

    @Override
    public AccountRow find(final NameKey name)
    {
        return first("SELECT * FROM accounts WHERE name_high = ? AND name_low = ?", AccountTables::accountOf,
            name.high(), name.low());
    }

    @Override
    public LinkedAccount find(final CredentialKey key)
    {
        return first("SELECT a.*, c.id AS credential_id FROM account_credentials c JOIN accounts a " +
            "ON a.id = c.account_id WHERE c.subject = ? AND c.kind = ? AND c.issuer = ?",
            (row) -> new LinkedAccount(accountOf(row), row.getLong("credential_id")),
            key.subject(), key.kind().name(), key.issuer());
    }

    @Override
    public List<Long> withJwtSubject(final String subject, final int idsMax)
    {
        return list("SELECT account_id FROM account_credentials WHERE subject = ? AND kind = 'JWT' LIMIT ?",
            (row) -> row.getLong(1), subject, idsMax);
    }

    @Override
    public List<AccountRow> findAll(final List<Long> ids)
    {
        return call(() ->
        {
            final List<AccountRow> found = new ArrayList<>();
            sql.forEachKey("SELECT * FROM accounts WHERE deleted_ms = 0 AND id = ?",
                ids.stream().map((id) -> new Object[]{ id }).toList(), (row) -> found.add(accountOf(row)));
            return found;
        });
    }

    @Override
    public List<AccountRow> after(final long id, final int accountsMax)
    {
        return list("SELECT * FROM accounts WHERE (created_ms, id) < (?, ?) ORDER BY created_ms DESC, id DESC LIMIT ?",
            AccountTables::accountOf, id == 0 ? Long.MAX_VALUE : get(id).createdMs(), id, accountsMax);
    }

    @Override
    public BanPage bannedAfter(final long id, final long nowMs, final int accountsMax)
    {
        final long lastId = Objects.requireNonNullElse(first(
            "SELECT id FROM accounts WHERE id > ? ORDER BY id LIMIT 1 OFFSET " + SCANNED_MAX, (row) -> row.getLong(1),
            id), Long.MAX_VALUE);
        final List<AccountRow> banned = list(
            "SELECT * FROM accounts WHERE id > ? AND id <= ? AND ban_until_ms > ? ORDER BY id LIMIT ?",
            AccountTables::accountOf, id, lastId, nowMs, accountsMax);
        return new BanPage(banned, banned.size() == accountsMax ? banned.get(accountsMax - 1).id() : lastId);
    }

    @Override
    public void insert(
        final long id, final String name, final NameKey key, final String password, final long call, final long nowMs)
    {
        update("INSERT INTO accounts (id, name, name_high, name_low, password, created_ms, created_call) " +
            "VALUES (?, ?, ?, ?, ?, ?, ?)", id, name, key.high(), key.low(), password, nowMs, call);
    }

    @Override
    public void set(final long id, final Object... columnsAndValues)
    {
        final StringJoiner text = new StringJoiner(", ", "UPDATE accounts SET ", " WHERE id = ?");
        final List<Object> values = new ArrayList<>();
        for (int i = 0; i < columnsAndValues.length; i += 2)
        {
            text.add(columnsAndValues[i] + " = ?");
            values.add(columnsAndValues[i + 1]);
        }
        values.add(id);
        update(text.toString(), values.toArray());
    }

    @Override
    public List<CredentialRow> credentialRows(final long accountId)
    {
        return list("SELECT * FROM account_credentials WHERE account_id = ? ORDER BY created_ms, id", (row) ->
            new CredentialRow(row.getLong("id"), new CredentialKey(CredentialKind.valueOf(row.getString("kind")),
            row.getString("issuer"), row.getString("subject")), row.getLong("created_ms")), accountId);
    }

    @Override
    public void addCredential(final long accountId, final CredentialRow credential)
    {
        update("INSERT INTO account_credentials VALUES (?, ?, ?, ?, ?, ?)", accountId, credential.id(),
            credential.key().kind().name(), credential.key().issuer(), credential.key().subject(),
            credential.createdMs());
    }

    @Override
    public boolean removeCredential(final long accountId, final long credentialId)
    {
        update("DELETE FROM account_tokens WHERE account_id = ? AND credential_id = ?", accountId, credentialId);
        return update("DELETE FROM account_credentials WHERE account_id = ? AND id = ?", accountId, credentialId) > 0;
    }

    @Override
    public List<FormerRow> formers(final long accountId)
    {
        return !hasFormers() ? List.of() : list("SELECT * FROM account_formers WHERE account_id = ? ORDER BY place",
            (row) -> new FormerRow(row.getLong("id"), CredentialKind.valueOf(row.getString("kind")),
            row.getString("digest"), row.getLong("until_ms")), accountId);
    }

    @Override
    public void setFormers(final long accountId, final List<FormerRow> formers)
    {
        if (hasFormers())
        {
            update("DELETE FROM account_formers WHERE account_id = ?", accountId);
            for (int place = 0; place < formers.size(); place++)
            {
                final FormerRow it = formers.get(place);
                update("INSERT INTO account_formers VALUES (?, ?, ?, ?, ?, ?)",
                    accountId, place, it.id(), it.kind().name(), it.digest(), it.untilMs());
            }
        }
    }

    @Override
    public long formerOwner(final String digest)
    {
        // A device that was never refused has the time 0, and is the latest.
        return !hasFormers() ? 0 : number(
            "SELECT account_id FROM account_formers WHERE digest = ? ORDER BY until_ms > 0, until_ms DESC", digest);
    }

    @Override
    public List<Long> withExpiries(final long nowMs, final int idsMax)
    {
        return !hasFormers() ? List.of() : list("""
            SELECT account_id FROM account_numbers WHERE name = 'DELETION_MS' AND number BETWEEN 1 AND ? UNION ALL
            SELECT account_id FROM account_formers WHERE kind = 'EMAIL' AND until_ms <= ? LIMIT ?""",
            (row) -> row.getLong(1), nowMs, nowMs, idsMax);
    }

    private boolean hasFormers()
    {
        return call(() -> sql.has(FORMERS));
    }

    @Override
    public void beginDeletion(final long accountId)
    {
        setFormers(accountId, List.of());
        Stream.of(List.of("credentials", "tokens", "guesses"),
            hasRenamesAndMail() ? List.of("codes", "addresses") : List.<String>of(),
            hasNumbersAndEvents() ? List.of("numbers") : List.<String>of()).flatMap(List::stream)
            .forEach((table) -> update("DELETE FROM account_" + table + " WHERE account_id = ?", accountId));
        update("INSERT INTO account_deletions VALUES (?)", accountId);
    }

    @Override
    public void hold(final long accountId, final List<String> digests, final long untilMs, final long nowMs)
    {
        update("DELETE FROM account_credentials WHERE account_id < 0 AND created_ms <= ?", nowMs);
        digests.forEach((digest) -> update("INSERT INTO account_credentials VALUES (?, ?, ?, '', ?, ?) " +
            "ON CONFLICT DO NOTHING", -accountId, Digests.of(digest), HELD, digest, untilMs));
    }

    @Override
    public boolean release(final long accountId)
    {
        return update("DELETE FROM account_credentials WHERE account_id = ?", -accountId) > 0;
    }

    @Override
    public long heldUntilMs(final String digest)
    {
        return number("SELECT created_ms FROM account_credentials WHERE subject = ? AND kind = ?", digest, HELD);
    }

    @Override
    public List<TokenRow> tokens(final long accountId)
    {
        return list(
            "SELECT * FROM account_tokens WHERE account_id = ? ORDER BY number", AccountTables::tokenOf, accountId);
    }

    @Override
    public TokenRow token(final long accountId, final byte[] hash)
    {
        return first(
            "SELECT * FROM account_tokens WHERE account_id = ? AND hash = ?", AccountTables::tokenOf, accountId, hash);
    }

    @Override
    public void addToken(final long accountId, final TokenRow token, final long droppedNumberMax, final long nowMs)
    {
        update("DELETE FROM account_tokens WHERE account_id = ? AND (number <= ? OR expires_ms <= ?)",
            accountId, droppedNumberMax, nowMs);
        update("INSERT INTO account_tokens VALUES (?, ?, ?, ?, ?, ?, ?)", accountId, token.number(), token.hash(),
            token.credentialId(), token.keyEpoch(), token.origin(), token.expiresMs());
    }

    @Override
    public void endToken(final long accountId, final byte[] hash)
    {
        update("UPDATE account_tokens SET expires_ms = 0 WHERE account_id = ? AND hash = ?", accountId, hash);
    }

    @Override
    public List<GuessRow> guesses(final long accountId)
    {
        return list("SELECT origin, guess, time_ms FROM account_guesses WHERE account_id = ? ORDER BY time_ms",
            (row) -> new GuessRow(row.getLong(1), row.getInt(2), row.getLong(3)), accountId);
    }

    @Override
    public void addGuess(final long accountId, final GuessRow guess)
    {
        update("INSERT INTO account_guesses VALUES (?, ?, ?, ?)",
            accountId, guess.origin(), guess.guess(), guess.timeMs());
    }

    @Override
    public void removeGuesses(final long accountId, final Long origin, final long untilMs)
    {
        update("DELETE FROM account_guesses WHERE account_id = ? AND origin BETWEEN ? AND ? AND time_ms <= ?",
            accountId, origin == null ? Long.MIN_VALUE : origin, origin == null ? Long.MAX_VALUE : origin, untilMs);
    }

    @Override
    public List<CodeRow> codes(final long accountId)
    {
        return list("SELECT * FROM account_codes WHERE account_id = ? ORDER BY sent_ms", (row) -> new CodeRow(
            row.getLong("asking_call"), row.getBytes("hash"), row.getLong("credential_id"), row.getInt("key_epoch"),
            row.getLong("sent_ms"), row.getLong("expires_ms")), accountId);
    }

    @Override
    public void setCodes(final long accountId, final List<CodeRow> codes)
    {
        update("DELETE FROM account_codes WHERE account_id = ?", accountId);
        codes.forEach((it) -> update("INSERT INTO account_codes VALUES (?, ?, ?, ?, ?, ?, ?)",
            accountId, it.call(), it.hash(), it.credentialId(), it.keyEpoch(), it.sentMs(), it.expiresMs()));
    }

    @Override
    public long verifiedCredential(final long accountId)
    {
        return number("SELECT verified_credential_id FROM account_addresses WHERE account_id = ?", accountId);
    }

    @Override
    public void setVerified(final long accountId, final long credentialId)
    {
        update("INSERT INTO account_addresses VALUES (?, ?) ON CONFLICT (account_id) " +
            "DO UPDATE SET verified_credential_id = excluded.verified_credential_id", accountId, credentialId);
    }

    @Override
    public Map<AccountNumber, Long> numbers(final long accountId)
    {
        return !hasNumbersAndEvents() ? Map.of() : list("SELECT name, number FROM account_numbers WHERE account_id = ?",
            (row) -> Map.entry(AccountNumber.valueOf(row.getString(1)), row.getLong(2)), accountId).stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public void setNumbers(final long accountId, final Map<AccountNumber, Long> numbers)
    {
        if (hasNumbersAndEvents())
        {
            numbers.forEach((name, number) -> update("INSERT INTO account_numbers VALUES (?, ?, ?) " +
                "ON CONFLICT (account_id, name) DO UPDATE SET number = excluded.number",
                accountId, name.name(), number));
        }
    }

    @Override
    public void addEvent(final long accountId, final PendingEvent event)
    {
        update("INSERT INTO account_events VALUES (?, ?, ?, ?)",
            accountId, event.number(), event.timeMs(), event.line());
    }

    @Override
    public List<PendingEvent> events(final long accountId)
    {
        return list("SELECT number, time_ms, line FROM account_events WHERE account_id = ? ORDER BY number",
            (row) -> new PendingEvent(row.getLong(1), row.getLong(2), row.getString(3)), accountId);
    }

    @Override
    public List<Long> withEvents(final long untilMs, final int idsMax)
    {
        return list("SELECT DISTINCT account_id FROM account_events WHERE time_ms <= ? LIMIT ?",
            (row) -> row.getLong(1), untilMs, idsMax);
    }

    @Override
    public void removeEvents(final long accountId, final long numberMax)
    {
        update("DELETE FROM account_events WHERE account_id = ? AND number <= ?", accountId, numberMax);
    }

    @Override
    public void addRevocation(final long accountId, final int keyEpoch, final RefusalCode code)
    {
        update("INSERT INTO account_revocations VALUES (?, ?, ?) ON CONFLICT (account_id) " +
            "DO UPDATE SET key_epoch = excluded.key_epoch, code = excluded.code", accountId, keyEpoch, code.name());
    }

    @Override
    public Revocation revocation(final long accountId)
    {
        return first(REVOCATIONS + "WHERE account_id = ?", AccountTables::revocationOf, accountId);
    }

    @Override
    public List<Revocation> revocations(final int rowsMax)
    {
        return list(REVOCATIONS + "ORDER BY account_id LIMIT ?", AccountTables::revocationOf, rowsMax);
    }

    @Override
    public void removeRevocation(final long accountId, final int keyEpoch)
    {
        update("DELETE FROM account_revocations WHERE account_id = ? AND key_epoch = ?", accountId, keyEpoch);
    }

    @Override
    public void addRename(final long accountId, final long nowMs)
    {
        update("INSERT INTO account_renames VALUES (?, ?) ON CONFLICT (account_id) " +
            "DO UPDATE SET renamed_ms = excluded.renamed_ms", accountId, nowMs);
    }

    @Override
    public List<Rename> renames(final int rowsMax)
    {
        return list("SELECT a.*, r.renamed_ms FROM account_renames r JOIN accounts a ON a.id = r.account_id " +
            "ORDER BY r.renamed_ms DESC LIMIT ?", (row) -> new Rename(accountOf(row), row.getLong("renamed_ms")),
            rowsMax);
    }

    @Override
    public void removeRename(final long accountId, final long renamedMs)
    {
        update("DELETE FROM account_renames WHERE account_id = ? AND renamed_ms = ?", accountId, renamedMs);
    }

    @Override
    public long deletingSinceMs(final long accountId)
    {
        return number(
            "SELECT deleted_ms FROM accounts JOIN account_deletions ON id = account_id WHERE id = ?", accountId);
    }

    @Override
    public List<Long> deletions(final int idsMax)
    {
        return list(
            "SELECT account_id FROM account_deletions ORDER BY random() LIMIT ?", (row) -> row.getLong(1), idsMax);
    }

    @Override
    public long deletionCount()
    {
        return number("SELECT count(*) FROM account_deletions");
    }

    @Override
    public void removeDeletion(final long accountId)
    {
        update("DELETE FROM account_deletions WHERE account_id = ?", accountId);
    }

    private static AccountRow accountOf(final ResultSet row) throws SQLException
    {
        return new AccountRow(row.getLong("id"), row.getString("name"),
            new NameKey(row.getLong("name_high"), row.getLong("name_low")), row.getString("password"),
            row.getInt("key_epoch"), row.getLong("logins"), row.getLong("created_ms"), row.getLong("last_login_ms"),
            row.getLong("created_call"), row.getLong("last_call"), row.getLong("ban_until_ms"),
            row.getString("ban_reason"), row.getLong("deleted_ms") != 0);
    }

    private static TokenRow tokenOf(final ResultSet row) throws SQLException
    {
        return new TokenRow(row.getLong("number"), row.getBytes("hash"), row.getLong("credential_id"),
            row.getInt("key_epoch"), row.getLong("origin"), row.getLong("expires_ms"));
    }

    private static Revocation revocationOf(final ResultSet row) throws SQLException
    {
        return new Revocation(row.getLong("account_id"), row.getInt("key_epoch"),
            RefusalCode.valueOf(row.getString("code")), row.getLong("ban_until_ms"), row.getLong("deleted_ms") != 0);
    }

    private int update(final String text, final Object... values)
    {
        return call(() -> sql.update(text, values));
    }

    private <T> List<T> list(final String text, final Sql.RowMapper<T> mapper, final Object... values)
    {
        return call(() -> sql.list(text, mapper, values));
    }

    private <T> T first(final String text, final Sql.RowMapper<T> mapper, final Object... values)
    {
        return call(() -> sql.first(text, mapper, values));
    }

    /** Returns 0 without a row. */
    private long number(final String text, final Object... values)
    {
        return Objects.requireNonNullElse(first(text, (row) -> row.getLong(1), values), 0L);
    }

    private static <T> T call(final SqlCall<T> statement)
    {
        try
        {
            return statement.run();
        }
        catch (final SQLException ex)
        {
            throw new StatementFailure(ex);
        }
    }
}

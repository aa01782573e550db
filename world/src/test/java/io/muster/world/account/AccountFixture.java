package io.muster.world.account;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangePasswordEncoder;
import io.muster.codecs.ConfirmCredentialEncoder;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.DeleteAccountEncoder;
import io.muster.codecs.DescribeAccountEncoder;
import io.muster.codecs.EndTokenEncoder;
import io.muster.codecs.LinkCredentialEncoder;
import io.muster.codecs.LogOutEverywhereEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RenameAccountEncoder;
import io.muster.codecs.ResetStep;
import io.muster.codecs.UnlinkCredentialEncoder;
import io.muster.codecs.VerifyEmailEncoder;
import io.muster.node.disk.FileTrees;
import io.muster.world.account.AccountNode.Answer;
import io.muster.world.link.Outbox;
import io.muster.world.sql.DatabasePassword;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.SqlDatabase;
import io.muster.world.store.MemoryStore;
import org.agrona.CloseHelper;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** World nodes on one database of accounts, a clock that stands still, and the messages of players. */
class AccountFixture implements AutoCloseable
{
    static final String PASSWORD = "correct horse battery";
    static final long LOOPBACK = 0x7F00_0001L;

    final AtomicLong nowMs = new AtomicLong(1_800_000_000_000L);
    final MemoryStore store = new MemoryStore(nowMs::get);

    final Path erasures = Path.of(System.getProperty("java.io.tmpdir"), "erasures-" + UUID.randomUUID());
    private final List<AccountNode> nodes = new ArrayList<>();
    private final Map<String, String> database;

    /** The network of the following messages. */
    long network = LOOPBACK;

    /** The feature level of the following nodes. */
    int level = MessageHeaderEncoder.SCHEMA_VERSION;
    private long lastId;

    /** @param database the settings that name the database. */
    AccountFixture(final Map<String, String> database)
    {
        this.database = database;
    }

    static Map<String, String> sqlite(final Path directory)
    {
        return Map.of("accounts.url", "sqlite:" + directory.resolve("accounts.db"));
    }

    /** Starts a node. @param settings names of mail or below {@code accounts}, and values in turn. */
    AccountNode start(final String... settings)
    {
        final Map<String, String> values = new HashMap<>(database);
        values.put("accounts.erasureDir", erasures.toString());
        for (int i = 0; i < settings.length; i += 2)
        {
            values.put((settings[i].startsWith("mail.") ? "" : "accounts.") + settings[i], settings[i + 1]);
        }
        final AccountNode node = new AccountNode(values, store, nowMs::get);
        node.level = level;
        nodes.add(node);
        return node.sweep();
    }

    /** Runs statements on a connection of the test. */
    <T> T sql(final SqlDatabase.Work<T> work)
    {
        try (SqlDatabase direct = new SqlDatabase(DatabaseUrl.parse("url", database.get("accounts.url")),
            DatabasePassword.read("file", database.getOrDefault("accounts.passwordFile", "")), 1))
        {
            return direct.write(work);
        }
    }

    long count(final String table)
    {
        return sql((sql) -> sql.first("SELECT count(*) FROM " + table, (row) -> row.getLong(1)));
    }

    /** Returns all values of all tables as text. */
    String dump()
    {
        final StringBuilder text = new StringBuilder();
        for (final String table :
            List.of("accounts", "account_credentials", "account_formers", "account_tokens", "account_guesses"))
        {
            sql((sql) -> sql.list("SELECT * FROM " + table, (row) ->
            {
                for (int column = 1; column <= row.getMetaData().getColumnCount(); column++)
                {
                    final Object value = row.getObject(column);
                    text.append(value instanceof byte[] bytes ? new String(bytes, StandardCharsets.ISO_8859_1) : value)
                        .append(' ');
                }
                return text;
            }));
        }
        return text.toString();
    }

    /** Returns a login. @param texts the name, the subject and the secret. */
    Outbox.Encoding login(final CredentialKind kind, final boolean mayCreate, final String... texts)
    {
        return AccountNode.authenticate(++lastId, network, kind, mayCreate, texts);
    }

    Outbox.Encoding forgot(final String address)
    {
        return AccountNode.authenticate(++lastId, network, CredentialKind.EMAIL, ResetStep.ASK, "", address, "");
    }

    Outbox.Encoding reset(final String address, final String code, final String password)
    {
        return AccountNode.authenticate(
            ++lastId, network, CredentialKind.EMAIL, ResetStep.FINISH, "", address, code + "\n" + password);
    }

    /** @param code null to ask for a code. */
    Outbox.Encoding verify(final Answer login, final String code)
    {
        final long callId = ++lastId;
        final byte[] bytes = code == null ? new byte[0] : code.getBytes(StandardCharsets.UTF_8);
        return AccountNode.call(login, network, (buffer, header) -> new VerifyEmailEncoder()
            .wrapAndApplyHeader(buffer, 0, header).callId(callId)
            .asksForCode(code == null ? BooleanType.TRUE : BooleanType.FALSE).putCode(bytes, 0, bytes.length).limit());
    }

    Outbox.Encoding device(final String device, final String name)
    {
        return login(CredentialKind.DEVICE, true, name, "", secretOf(device));
    }

    static String secretOf(final String device)
    {
        return "the secret of the device " + device;
    }

    Outbox.Encoding signUp(final String name)
    {
        return login(CredentialKind.NAME, true, name, "", PASSWORD);
    }

    Outbox.Encoding password(final String name, final String password)
    {
        return login(CredentialKind.NAME, false, name, "", password);
    }

    Outbox.Encoding token(final Answer login)
    {
        return login(CredentialKind.TOKEN, false, "", "", login.token());
    }

    Outbox.Encoding describe(final Answer login)
    {
        return AccountNode.call(login, network, (buffer, header) ->
            new DescribeAccountEncoder().wrapAndApplyHeader(buffer, 0, header).callId(++lastId).limit());
    }

    Outbox.Encoding link(final Answer login, final CredentialKind kind, final String subject, final String secret)
    {
        final byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
        return AccountNode.call(login, network, (buffer, header) -> new LinkCredentialEncoder()
            .wrapAndApplyHeader(buffer, 0, header).callId(++lastId).kind(kind).subject(subject)
            .putSecret(bytes, 0, bytes.length).limit());
    }

    Outbox.Encoding confirm(final Answer login, final CredentialKind kind, final String subject, final String secret)
    {
        final byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
        return AccountNode.call(login, network, (buffer, header) -> new ConfirmCredentialEncoder()
            .wrapAndApplyHeader(buffer, 0, header).callId(++lastId).kind(kind).subject(subject)
            .putSecret(bytes, 0, bytes.length).limit());
    }

    Outbox.Encoding rename(final Answer login, final String name)
    {
        return AccountNode.call(login, network, (buffer, header) ->
            new RenameAccountEncoder().wrapAndApplyHeader(buffer, 0, header).callId(++lastId).name(name).limit());
    }

    Outbox.Encoding unlink(final Answer login, final Credential credential)
    {
        return AccountNode.call(login, network, (buffer, header) -> new UnlinkCredentialEncoder()
            .wrapAndApplyHeader(buffer, 0, header).callId(++lastId).credentialId(credential.id()).limit());
    }

    Outbox.Encoding changePassword(final Answer login, final String from, final String to)
    {
        return AccountNode.call(login, network, (buffer, header) -> new ChangePasswordEncoder()
            .wrapAndApplyHeader(buffer, 0, header).callId(++lastId)
            .putOldPassword(from.getBytes(StandardCharsets.US_ASCII), 0, from.length())
            .putNewPassword(to.getBytes(StandardCharsets.US_ASCII), 0, to.length()).limit());
    }

    Outbox.Encoding endToken(final Answer login, final String token)
    {
        return AccountNode.call(login, network, (buffer, header) -> new EndTokenEncoder()
            .wrapAndApplyHeader(buffer, 0, header).callId(++lastId)
            .putToken(token.getBytes(StandardCharsets.US_ASCII), 0, token.length()).limit());
    }

    Outbox.Encoding logOutEverywhere(final Answer login)
    {
        return AccountNode.call(login, network, (buffer, header) ->
            new LogOutEverywhereEncoder().wrapAndApplyHeader(buffer, 0, header).callId(++lastId).limit());
    }

    Outbox.Encoding delete(final Answer login)
    {
        return AccountNode.call(login, network, (buffer, header) ->
            new DeleteAccountEncoder().wrapAndApplyHeader(buffer, 0, header).callId(++lastId).limit());
    }

    @Override
    public void close()
    {
        stopNodes();
        FileTrees.delete(erasures);
    }

    /** Closes the nodes, and fails if a request has met an unexpected error. */
    void stopNodes()
    {
        CloseHelper.closeAll(nodes);
        nodes.forEach((node) -> assertEquals(0, node.counters.value("account_errors_total"), node.warnings::toString));
        nodes.clear();
    }
}

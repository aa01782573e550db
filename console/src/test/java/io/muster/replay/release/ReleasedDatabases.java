package io.muster.replay.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.aeron.logbuffer.FragmentHandler;
import io.muster.codecs.AuthenticateDecoder;
import io.muster.codecs.AuthenticateEncoder;
import io.muster.codecs.AuthenticatedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.node.Await;
import io.muster.node.link.ClusterRules;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.world.account.AccountSettings;
import io.muster.world.account.AccountState;
import io.muster.world.account.Accounts;
import io.muster.world.guild.GuildOperations;
import io.muster.world.link.Outbox;
import io.muster.world.link.WorldBackend;
import io.muster.world.moderation.ReportQueue;
import io.muster.world.sql.DatabasePassword;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.SqlDatabase;
import io.muster.world.store.DatabaseStore;
import io.muster.world.store.StoreSettings;
import io.muster.world.stream.EventPublisher;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Assertions;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The store and the accounts of this build on databases of a release, at the time at which those were recorded. */
final class ReleasedDatabases implements AutoCloseable
{
    private static final ObjectMapper JSON = new ObjectMapper();
    /** The fields that the command adds to the export of the databases. Most of them need a master. */
    private static final List<String> ADDED_FIELDS = List.of("exportedMs", "operation",
        "guild", "guildOffers", "mutes", "status", "scores", "owed", "reportsMade", "reportsReceived");

    final DatabaseStore store;
    final Outbox outbox = new Outbox(() -> {});
    final long ada;

    private final Release release;
    private final Accounts accounts;
    private final JsonNode keys;

    /** @param passwordFile empty for SQLite. */
    ReleasedDatabases(
        final Release release,
        final DatabaseUrl storeUrl,
        final DatabaseUrl accountsUrl,
        final String passwordFile,
        final int level) throws IOException
    {
        this.release = release;
        keys = expected("keys");
        ada = keys.path("accountId").asLong();
        final long nowMs = expected("export-Ada").path("exportedMs").asLong();
        store = new DatabaseStore(
            new StoreSettings(storeUrl, DatabasePassword.read("file", passwordFile), 60_000, Long.MAX_VALUE),
            () -> nowMs, new Counters(), System.err::println, Assertions::fail).awaitOpen();
        accounts = new Accounts(new AccountSettings(Settings.of(null,
            Map.of("accounts.url", accountsUrl.toString(), "accounts.passwordFile", passwordFile,
            "accounts.erasureDir", "target/erasures-" + UUID.randomUUID()))),
            store, outbox, EventPublisher.OFF, new Counters(), () -> nowMs, System.err::println)
            .start(Assertions::fail);
        outbox.rules(new ClusterRules(level));
        store.followLevel(() -> level);
        accounts.followLevel(() -> level);
    }

    /** Opens the SQLite files of a release. */
    static ReleasedDatabases ofFiles(final Release release, final int level) throws IOException
    {
        return new ReleasedDatabases(release, urlOf(release, "store"), urlOf(release, "accounts"), "", level);
    }

    static DatabaseUrl urlOf(final Release release, final String name)
    {
        return DatabaseUrl.ofFile(release.path("data/store/" + name + ".db"));
    }

    /** Compares the contents with the output of the release's commands, and logs in with each kind of secret. */
    void assertWhole() throws IOException
    {
        assertExports();
        Release.assertContains("audit", expected("guild-audit").get("items"),
            new GuildOperations(store, outbox).audit(keys.path("guild").asLong(), Long.MAX_VALUE).join().get("items"));
        Release.assertContains("reports", expected("reports"),
            new ReportQueue(store, EventPublisher.OFF).list(0, 10, true).join());
        assertEquals(AccountState.DELETED,
            accounts.operations().describe(keys.path("deleted").asLong()).join().state());
        assertTrue(store.audit().isSound());

        assertEquals(ada, login(CredentialKind.TOKEN, "", keys.path("token").asText()).accountId());
        assertEquals(ada, login(CredentialKind.DEVICE, "", deviceOf("Ada")).accountId());
        assertEquals(ada, login(CredentialKind.EMAIL, "ada@example.com", "correct horse battery").accountId());
        assertEquals(RefusalCode.ACCOUNT_BANNED, login(CredentialKind.DEVICE, "", deviceOf("Eve")).code());
    }

    /** Compares each account that the release has exported. */
    void assertExports() throws IOException
    {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(release.path("facts"), "export-*.json"))
        {
            for (final Path file : files)
            {
                final ObjectNode export = ((ObjectNode)JSON.readTree(file.toFile())).without(ADDED_FIELDS);
                Release.assertContains(file.getFileName().toString(),
                    export, accounts.operations().export(export.at("/account/id").asLong()).join());
            }
        }
    }

    private static String deviceOf(final String name)
    {
        return name.repeat(11).substring(0, 32);
    }

    private JsonNode expected(final String name) throws IOException
    {
        return JSON.readTree(release.path("facts/" + name + ".json").toFile());
    }

    private AuthenticatedDecoder login(final CredentialKind kind, final String subject, final String secret)
    {
        final MutableDirectBuffer buffer = new UnsafeBuffer(new byte[1024]);
        new AuthenticateEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).kind(kind)
            .callId(secret.hashCode()).mayCreate(BooleanType.FALSE).name("").subject(subject)
            .putSecret(secret.getBytes(StandardCharsets.US_ASCII), 0, secret.length());
        accounts.messages().on(new AuthenticateDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
        return new AuthenticatedDecoder().wrapAndApplyHeader(awaitReply(), 0, new MessageHeaderDecoder());
    }

    /** Returns the next packet for another node. */
    DirectBuffer awaitReply()
    {
        final SentPackets sent = new SentPackets(new ArrayList<>());
        Await.until(60, () -> "a reply", () ->
        {
            outbox.flush(sent);
            return !sent.packets.isEmpty();
        });
        return sent.packets.get(0);
    }

    /** Returns each schema of a database with its version. The release refuses a higher version than its own. */
    static List<String> versionsOf(final DatabaseUrl url, final String password)
    {
        try (SqlDatabase database = new SqlDatabase(url, password, 1))
        {
            return database.read((sql) -> sql.list("SELECT name, version FROM muster_schema ORDER BY name",
                (row) -> row.getString(1) + " " + row.getInt(2)));
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(accounts, store);
    }

    private record SentPackets(List<DirectBuffer> packets) implements WorldBackend
    {
        @Override
        public void sendPacket(final int nodeId, final DirectBuffer buffer, final int length)
        {
            final byte[] bytes = new byte[length];
            buffer.getBytes(0, bytes);
            packets.add(new UnsafeBuffer(bytes));
        }

        @Override
        public boolean sendCommand(final DirectBuffer buffer, final int offset, final int length)
        {
            return true;
        }

        @Override
        public int poll(final long nowNs, final FragmentHandler handler)
        {
            return 0;
        }

        @Override
        public void onPeerUp(final int nodeId, final String playEndpoint)
        {
        }

        @Override
        public void onPeerGone(final int nodeId)
        {
        }

        @Override
        public void close()
        {
        }
    }
}

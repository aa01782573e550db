package io.muster.world.account;

import com.couchbase.mock.memcached.MemcachedServer;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.NameKey;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.world.couchbase.MockBucket;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/** The contract of accounts on the mock of Couchbase, and what is special there. */
@Tag("databases")
class CouchbaseAccountsIT extends AccountContract
{
    private MockBucket bucket;

    @TempDir
    private Path directory;

    @Override
    Map<String, String> newDatabase()
    {
        try
        {
            bucket = new MockBucket(2);
            return Map.of("accounts.url", bucket.url().toString(), "accounts.passwordFile",
                Files.writeString(Files.createTempFile(directory, "password", ""), MockBucket.PASSWORD).toString());
        }
        catch (final IOException | InterruptedException ex)
        {
            return fail(ex);
        }
    }

    @Override
    AccountFixture newFixture()
    {
        return new AccountFixture(newDatabase())
        {
            /** The SDK connects in the background, which may take longer than a request waits. */
            @Override
            AccountNode start(final String... settings)
            {
                final AccountNode started = super.start(settings);
                Await.until(60, () -> "a connection", () -> !started.sweep().accounts.isAway());
                started.warnings.clear();
                return started;
            }

            @Override
            long count(final String table)
            {
                return accounts().mapToLong((account) -> switch (table)
                {
                    case "accounts" -> 1;
                    case "accounts WHERE key_epoch = 1" -> account.row().keyEpoch() == 1 ? 1 : 0;
                    case "account_tokens" -> account.tokens.size();
                    case "account_guesses" -> account.guesses.size();
                    case "account_revocations" -> account.revocation == null ? 0 : 1;
                    case "account_renames" -> account.renamedMs == 0 ? 0 : 1;
                    default -> throw new IllegalArgumentException(table);
                }).sum();
            }

            @Override
            String dump()
            {
                return bucket.documents().toString();
            }

            @Override
            public void close()
            {
                CloseHelper.closeAll(super::close, bucket);
            }
        };
    }

    private Stream<AccountDocument> accounts()
    {
        return bucket.documents().entrySet().stream().filter((it) -> it.getKey().startsWith("muster:account:"))
            .map((it) -> AccountDocument.of(assertDoesNotThrow(() -> new ObjectMapper().readTree(it.getValue()))))
            .filter((account) -> account.row() != null);
    }

    @Test
    void shouldTakeOverTheClaimOfACreationThatNeverCommitsAndMakeThatCommitFail()
    {
        bucket.put(AccountDocument.claimOf(NameKey.ofFolded(NameKey.fold("Ada"))), "{\"account\":77}");

        final long id = expect(RefusalCode.NONE, world.signUp("Ada")).accountId();

        assertTrue(bucket.documents().containsKey(AccountDocument.keyOf(77)));
        assertEquals(List.of(id), node.accounts.operations().list(0, 10).join().stream().map(Account::id).toList());
        assertEquals(List.of(), node.accounts.operations().find("77").join());
    }

    @Test
    void shouldRestateTheBansInForce()
    {
        final long ada = expect(RefusalCode.NONE, world.signUp("Ada")).accountId();
        final long bob = expect(RefusalCode.NONE, world.signUp("Bob")).accountId();
        Stream.of(ada, bob).forEach((id) -> node.accounts.operations().ban(id, "spam", 0).join());
        node.accounts.operations().unban(bob).join();
        Await.until(60, () -> "all revocations are confirmed", () ->
        {
            List.copyOf(node.sweep().revocations).forEach(node::confirm);
            return world.count("account_revocations") == 0;
        });

        assertEquals(List.of(List.of(ada, Long.MAX_VALUE)), world.start().sweep().bans);
    }

    @Test
    void shouldLetTheAccountsOfTheOtherServerLogInWhileOneIsAway()
    {
        final List<AccountNode.Answer> logins =
            IntStream.range(0, 24).mapToObj((i) -> expect(RefusalCode.NONE, world.device("phone " + i, ""))).toList();
        final MemcachedServer failed = bucket.serverOf("muster:accounts");

        failed.shutdown();
        node.sweep();

        for (final AccountNode.Answer login : logins)
        {
            final boolean isAway = bucket.serverOf(AccountDocument.keyOf(login.accountId())) == failed;
            expect(isAway ? RefusalCode.ACCOUNTS_AWAY : RefusalCode.NONE, world.token(login));
            // An outage ends after ten seconds without a failure, so it is certain only just after one.
            assertTrue(!isAway || node.counters.value("accounts_away") == 1);
        }
        failed.startup();
        Await.until(60, () -> "all accounts are back",
            () -> logins.stream().allMatch((login) -> node.ask(world.token(login)).code() == RefusalCode.NONE));
        expectRecovery(logins.get(0));
    }

    @Test
    void shouldRefuseANewerSchema()
    {
        bucket.put("muster:accounts", "{\"schema\":99,\"id\":5}");

        assertEquals(ErrorCode.DATABASE_TOO_NEW, assertThrows(CodedException.class, world::start).error());
    }
}

package io.muster.world.account;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.world.account.AccountNode.Answer;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.LongStream;

import static io.muster.codecs.RefusalCode.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The behaviour of accounts that only a statement in SQL can bring about. */
abstract class SqlAccountContract extends AccountContract
{
    @Test
    void shouldRestateEachBanInForceOnce()
    {
        world.sql((sql) ->
        {
            for (long id = 1; id <= BanScan.BANS_MAX + 2; id++)
            {
                sql.update("INSERT INTO accounts (id, name, password, created_ms, created_call, ban_until_ms) " +
                    "VALUES (?, '', '', 0, 0, ?)", id, id == 1 ? world.nowMs.get() : Long.MAX_VALUE);
            }

            return null;
        });

        node.close();
        node = world.start();
        assertEquals(LongStream.rangeClosed(2, BanScan.BANS_MAX + 2).boxed().toList(),
            node.sweep().sweep().sweep().bans.stream().map((it) -> it.get(0)).toList());
    }

    /** Release 0.3 has hashed the given bytes, in whatever form they were. */
    @Test
    void shouldAcceptThePasswordOfAHashThatIsNotNormalized()
    {
        final String mixed = "cre\u0300me br\u00FBl\u00E9e 77";
        final long bob = expect(NONE, world.signUp("Bob")).accountId();
        final PasswordHash hash =
            new PasswordHash(8, 1, 1, new byte[16], new byte[32]).with(mixed.getBytes(StandardCharsets.UTF_8));
        world.sql((sql) -> sql.update("UPDATE accounts SET password = ? WHERE id = ?", hash.toPhc(), bob));

        expect(NONE, world.password("Bob", mixed));
    }

    @Test
    void shouldRestateOnRequestOnlyTheBanOfABannedAccount()
    {
        final long ada = expect(NONE, world.device("phone", "Ada")).accountId();
        final long bob = expect(NONE, world.device("tablet", "Bob")).accountId();
        node.sweep();
        world.sql((sql) -> sql.update("UPDATE accounts SET ban_until_ms = ? WHERE id = ?", Long.MAX_VALUE, ada));

        LongStream.of(bob, ada, 404).forEach((id) -> node.accounts.messages().restateBan(id).join());

        assertEquals(List.of(List.of(ada, Long.MAX_VALUE)), node.sweep().bans);
    }

    @Test
    void shouldRefuseLoginsWhileTheDatabaseIsAwayAndRecover()
    {
        final Answer ada = expect(NONE, world.signUp("Ada"));
        final List<String> tables = List.of("accounts", "muster_schema");
        tables.forEach((it) -> world.sql((sql) -> sql.update("ALTER TABLE " + it + " RENAME TO away_" + it)));
        expectOutage(ada);
        tables.forEach((it) -> world.sql((sql) -> sql.update("ALTER TABLE away_" + it + " RENAME TO " + it)));
        expectRecovery(ada);
    }

    @Test
    void shouldRefuseANewerSchema()
    {
        world.sql((sql) -> sql.update("UPDATE muster_schema SET version = 99"));
        assertEquals(ErrorCode.DATABASE_TOO_NEW, assertThrows(CodedException.class, world::start).error());
    }
}

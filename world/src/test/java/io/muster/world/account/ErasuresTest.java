package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.node.disk.ErasureFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.world.account.AccountNode.Answer;
import io.muster.world.link.Outbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static io.muster.codecs.CredentialKind.DEVICE;
import static io.muster.codecs.CredentialKind.EMAIL;
import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.world.account.AccountFixture.PASSWORD;
import static io.muster.world.account.AccountFixture.secretOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The database goes back to a copy, and the record of erasures stays. */
class ErasuresTest
{
    private static final String NEW_PASSWORD = "another long password";

    @TempDir
    private Path directory;
    private AccountFixture world;
    private AccountNode node;

    @BeforeEach
    void start()
    {
        world = new AccountFixture(AccountFixture.sqlite(directory));
        node = world.start("mail.url", "print");
    }

    @AfterEach
    void stop()
    {
        world.close();
    }

    @Test
    void shouldKeepDeletionsBansAndRevokedCredentials() throws Exception
    {
        final List<Answer> players =
            List.of("Ada", "Bob", "Cid", "Dan", "Eve").stream().map((it) -> ask(NONE, world.signUp(it))).toList();
        ask(NONE, world.link(players.get(3), DEVICE, "", secretOf("thief")));
        operator().ban(players.get(4).accountId(), "wrong", 0).join();
        backUp();
        ask(NONE, world.delete(players.get(0)));
        operator().ban(players.get(1).accountId(), "cheats", 0).join();
        ask(NONE, world.changePassword(players.get(2), PASSWORD, NEW_PASSWORD));
        ask(NONE, world.unlink(players.get(3), operator().describe(players.get(3).accountId()).join().credentials()
            .stream().filter((it) -> it.kind() == DEVICE).findFirst().orElseThrow()));
        operator().unban(players.get(4).accountId()).join();

        restore();

        ask(RefusalCode.OWNER_DELETED, world.token(players.get(0)));
        assertEquals(AccountState.DELETED, operator().describe(players.get(0).accountId()).join().state());
        ask(RefusalCode.ACCOUNT_BANNED, world.password("Bob", PASSWORD));
        assertTrue(node.bans.contains(List.of(players.get(1).accountId(), AccountRow.FOREVER)), node.bans::toString);
        ask(RefusalCode.CREDENTIAL_WRONG, world.password("Cid", PASSWORD));
        ask(RefusalCode.TOKEN_EXPIRED, world.token(players.get(2)));
        ask(RefusalCode.ACCOUNT_UNKNOWN, world.login(DEVICE, false, "", "", secretOf("thief")));
        ask(NONE, world.token(players.get(3)));
        ask(NONE, world.password("Eve", PASSWORD));
    }

    @Test
    void shouldKeepTheLogoutOfOneDeviceAndRecordItOnce() throws Exception
    {
        final Answer lost = ask(NONE, world.signUp("Ada"));
        final Answer own = ask(NONE, world.password("Ada", PASSWORD));
        backUp();

        ask(NONE, world.endToken(lost, lost.token()));
        ask(NONE, world.endToken(own, lost.token()));
        ask(NONE, world.endToken(own, "invented"));
        restore();

        ask(RefusalCode.TOKEN_EXPIRED, world.token(lost));
        ask(NONE, world.token(own));
        assertEquals(1, Files.readAllLines(new ErasureFiles(world.erasures).list("").getFirst()).size());
    }

    @Test
    void shouldChangeNothingAtAStartWithoutARestore()
    {
        ask(NONE, world.changePassword(ask(NONE, world.signUp("Ada")), PASSWORD, NEW_PASSWORD));
        final Answer ada = ask(NONE, world.password("Ada", NEW_PASSWORD));

        node = world.start();

        ask(NONE, world.token(ada));
        ask(NONE, world.password("Ada", NEW_PASSWORD));
        assertEquals(List.of(), node.warnings);
    }

    @Test
    void shouldNotCheckAllLogoutsAgainAfterTheNextLogin() throws IOException
    {
        final Answer ada = ask(NONE, world.signUp("Ada"));
        ask(NONE, world.endToken(ada, ada.token()));
        world.nowMs.incrementAndGet();
        ask(NONE, world.password("Ada", PASSWORD));
        world.stopNodes();
        final Path file = new ErasureFiles(world.erasures).list("").getFirst();
        Files.writeString(file, Files.readString(file).repeat(10_000));

        assertEquals(List.of(), world.start().warnings);
    }

    @Test
    void shouldHoldAndFreeTheCredentialsOfDeletedAccountsAgain() throws Exception
    {
        final Answer muted = ask(NONE, world.device("muted", "Ada"));
        final long pardoned = ask(NONE, world.device("pardoned", "Bob")).accountId();
        operator().ban(pardoned, "", 0).join();
        operator().delete(pardoned).join();
        backUp();
        ask(NONE, AccountContract.muted(world.nowMs.get() + 60_000, world.delete(muted)));
        operator().unban(pardoned).join();

        restore();

        ask(RefusalCode.ACCOUNT_BANNED, world.device("muted", "Cid"));
        ask(NONE, world.device("pardoned", "Dan"));
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldKeepTheDeletionOfAPlayerUnlessItWasUndone(final boolean isUndone) throws Exception
    {
        final Answer ada = ask(NONE, world.signUp("Ada"));
        linkVerified(ada, "ada@example.org", 1);
        backUp();
        ask(NONE, world.delete(ada));
        if (isUndone)
        {
            reset("ada@example.org", 2);
        }

        restore();

        ask(isUndone ? RefusalCode.TOKEN_EXPIRED : RefusalCode.OWNER_DELETED, world.token(ada));
        world.nowMs.addAndGet(FormerCredentials.PERIOD_MS);
        assertEquals(isUndone ? AccountState.ACTIVE : AccountState.DELETED,
            node.sweep().sweep().accounts.operations().describe(ada.accountId()).join().state());
    }

    @Test
    void shouldKeepTheFormerAddressOfTheOwnerAndNotReviveThatOfAThief() throws Exception
    {
        final Answer ada = ask(NONE, world.device("phone", "Ada"));
        ask(NONE, world.unlink(ada, linkVerified(ada, "ada@example.org", 1)));
        final Credential thiefs = linkVerified(ada, "eve@example.org", 2);
        backUp();
        ask(NONE, world.unlink(ada, thiefs));
        reset("ada@example.org", 3);

        restore();

        assertEquals(1, world.count("account_formers WHERE kind = 'EMAIL'"));
        ask(RefusalCode.TOKEN_EXPIRED, world.device("phone", ""));
        assertEquals(ada.accountId(), reset("ada@example.org", 1).accountId());
    }

    @Test
    void shouldUndoAPeriodAlsoInLaterRestores() throws Exception
    {
        final Answer ada = ask(NONE, world.signUp("Ada"));
        final Answer bob = ask(NONE, world.signUp("Bob"));
        backUp();
        operator().ban(ada.accountId(), "wrong", 0).join();
        final Instant now = Instant.ofEpochMilli(world.nowMs.get());
        new ErasureFiles(world.erasures).undo(now, now);
        world.nowMs.addAndGet(1_000);
        restore();
        operator().ban(bob.accountId(), "right", 0).join();

        restore();

        ask(NONE, world.token(ada));
        ask(RefusalCode.ACCOUNT_BANNED, world.token(bob));
    }

    @Test
    void shouldRepeatLaterChangesInABackupFromAnUndonePeriod() throws Exception
    {
        final long ada = ask(NONE, world.signUp("Ada")).accountId();
        backUp();
        final Instant from = Instant.ofEpochMilli(world.nowMs.addAndGet(1_000));
        IntStream.range(0, 3).forEach((_) -> operator().logOut(ada).join());
        backUp("newer.db");
        new ErasureFiles(world.erasures).undo(from, from);
        world.nowMs.addAndGet(1_000);
        restore();
        operator().logOut(ada).join();
        world.nowMs.incrementAndGet();
        ask(NONE, world.changePassword(ask(NONE, world.password("Ada", PASSWORD)), PASSWORD, NEW_PASSWORD));

        restore("newer.db");

        ask(RefusalCode.CREDENTIAL_WRONG, world.password("Ada", PASSWORD));
    }

    @Test
    void shouldRepeatNothingAfterAnUndoIfTheClockWentBack()
    {
        final long ada = ask(NONE, world.signUp("Ada")).accountId();
        new ErasureFiles(world.erasures).undo(Instant.EPOCH, Instant.EPOCH);
        operator().setPassword(ada, NEW_PASSWORD).join();
        world.nowMs.addAndGet(-5_000);
        operator().logOut(ada).join();

        node = world.start();

        ask(NONE, world.password("Ada", NEW_PASSWORD));
        assertEquals(List.of(), node.warnings);
    }

    @Test
    void shouldSkipACutLineAndRefuseAMarkWithoutTimes() throws Exception
    {
        final Answer ada = ask(NONE, world.signUp("Ada"));
        backUp();
        operator().ban(ada.accountId(), "", 0).join();
        Files.writeString(new ErasureFiles(world.erasures).list("").getFirst(),
            "\0\0\n1 2?\n" + world.nowMs + " " + ada.accountId() + " 9 0 0 0 0", StandardOpenOption.APPEND);
        restore();
        ask(RefusalCode.ACCOUNT_BANNED, world.token(ada));

        Files.createFile(world.erasures.resolve("undone-yesterday.txt"));

        assertEquals(ErrorCode.CONFIG_MALFORMED, assertThrows(CodedException.class, world::start).error());
    }

    @ParameterizedTest
    @ValueSource(ints = { 1, 2, 3, 4 })
    void shouldGiveEachAccountItsLastStateFromAnyCopy(final int seed) throws Exception
    {
        final Random random = new Random(seed);
        final List<Long> ids =
            IntStream.range(0, 30).mapToObj((i) -> ask(NONE, world.device("phone " + i, "")).accountId()).toList();
        final AccountOperations other = world.start().accounts.operations();
        final int copiedAt = random.nextInt(100);
        for (int step = 0; step < 100; step++)
        {
            if (step == copiedAt)
            {
                backUp();
            }
            final AccountOperations by = random.nextBoolean() ? operator() : other;
            final long id = ids.get(random.nextInt(ids.size()));
            world.nowMs.addAndGet(random.nextInt(2));
            final CompletableFuture<Account> change = switch (random.nextInt(8))
            {
                case 0 -> by.delete(id);
                case 1, 2, 3 -> by.ban(id, "", world.nowMs.get() + 1_000_000);
                case 4, 5 -> by.unban(id);
                default -> by.logOut(id);
            };
            change.exceptionally((deleted) -> null).join();
        }
        final List<Account> before = ids.stream().map((id) -> operator().describe(id).join()).toList();

        restore();

        assertEquals(before, ids.stream().map((id) -> operator().describe(id).join()).toList());
    }

    private Credential linkVerified(final Answer login, final String address, final int mailNumber)
    {
        ask(NONE, world.link(login, EMAIL, address, PASSWORD));
        ask(NONE, world.verify(login, null));
        return ask(NONE, world.verify(login, node.mailedCode(mailNumber))).credentials().stream()
            .filter((it) -> it.kind() == EMAIL).findFirst().orElseThrow();
    }

    private Answer reset(final String address, final int mailNumber)
    {
        ask(RefusalCode.MAIL_SENT, world.forgot(address));
        return ask(NONE, world.reset(address, node.mailedCode(mailNumber), NEW_PASSWORD));
    }

    private void backUp() throws SQLException
    {
        backUp("copy.db");
    }

    private void backUp(final String name) throws SQLException
    {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("accounts.db")))
        {
            connection.createStatement().execute("VACUUM INTO '" + directory.resolve(name) + "'");
        }
    }

    private void restore() throws IOException
    {
        restore("copy.db");
    }

    private void restore(final String name) throws IOException
    {
        world.stopNodes();
        Files.deleteIfExists(directory.resolve("accounts.db-wal"));
        Files.copy(directory.resolve(name), directory.resolve("accounts.db"), StandardCopyOption.REPLACE_EXISTING);
        node = world.start("mail.url", "print");
    }

    private AccountOperations operator()
    {
        return node.accounts.operations();
    }

    private Answer ask(final RefusalCode code, final Outbox.Encoding packet)
    {
        final Answer answer = node.ask(packet);
        assertEquals(code, answer.code());
        return answer;
    }
}

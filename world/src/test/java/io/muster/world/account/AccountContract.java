package io.muster.world.account;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.PlayerCallEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.ChatChannels;
import io.muster.codecs.world.NameKey;
import io.muster.codecs.world.Owners;
import io.muster.node.Await;
import io.muster.node.link.ClusterRules;
import io.muster.world.account.AccountNode.Answer;
import io.muster.world.account.AccountNode.Revoked;
import io.muster.world.chat.Chat;
import io.muster.world.chat.ChatEntry;
import io.muster.world.link.Outbox;
import io.muster.world.profile.Profiles;
import io.muster.world.sql.Schema;
import io.muster.world.store.Change;
import io.muster.world.store.Write;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static io.muster.codecs.CredentialKind.DEVICE;
import static io.muster.codecs.CredentialKind.EMAIL;
import static io.muster.codecs.CredentialKind.NAME;
import static io.muster.codecs.CredentialKind.TOKEN;
import static io.muster.codecs.RefusalCode.ACCOUNTS_AWAY;
import static io.muster.codecs.RefusalCode.ACCOUNTS_TOO_MANY;
import static io.muster.codecs.RefusalCode.ACCOUNT_BANNED;
import static io.muster.codecs.RefusalCode.ACCOUNT_LOGGED_OUT;
import static io.muster.codecs.RefusalCode.ACCOUNT_REQUIRED;
import static io.muster.codecs.RefusalCode.ACCOUNT_UNKNOWN;
import static io.muster.codecs.RefusalCode.CREDENTIALS_TOO_MANY;
import static io.muster.codecs.RefusalCode.CREDENTIAL_LAST;
import static io.muster.codecs.RefusalCode.CREDENTIAL_MALFORMED;
import static io.muster.codecs.RefusalCode.CREDENTIAL_PRESENT;
import static io.muster.codecs.RefusalCode.CREDENTIAL_TAKEN;
import static io.muster.codecs.RefusalCode.CREDENTIAL_WRONG;
import static io.muster.codecs.RefusalCode.GUESSES_TOO_MANY;
import static io.muster.codecs.RefusalCode.NAME_EMPTY;
import static io.muster.codecs.RefusalCode.NAME_TAKEN;
import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.codecs.RefusalCode.OWNER_DELETED;
import static io.muster.codecs.RefusalCode.PASSWORD_NONE;
import static io.muster.codecs.RefusalCode.PASSWORD_WEAK;
import static io.muster.codecs.RefusalCode.STORE_AWAY;
import static io.muster.codecs.RefusalCode.TOKEN_EXPIRED;
import static io.muster.codecs.RefusalCode.TOKEN_FOREIGN;
import static io.muster.world.account.AccountFixture.PASSWORD;
import static io.muster.world.account.AccountFixture.secretOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The behaviour of accounts, which is the same on every database. */
abstract class AccountContract
{
    private static final String NEW_PASSWORD = "another long password";
    private static final long HOME = 0x0A00_0001L;
    private static final int RACES = 5;

    AccountFixture world;
    AccountNode node;
    private AccountOperations operator;

    /** Returns the settings of an empty database. */
    abstract Map<String, String> newDatabase();

    AccountFixture newFixture()
    {
        return new AccountFixture(newDatabase());
    }

    @BeforeEach
    void startNode()
    {
        world = newFixture();
        node = world.start();
        operator = node.accounts.operations();
    }

    @AfterEach
    void stopNodes()
    {
        world.close();
    }

    @Test
    void shouldKeepTheAccountOfADeviceOverARestart()
    {
        expect(ACCOUNT_UNKNOWN, world.login(DEVICE, false, "", "", secretOf("phone")));
        final Answer created = expect(NONE, world.device("phone", ""));
        assertTrue(created.isCreated());
        assertTrue(created.name().matches("Player-\\w{8}"), created.name());
        assertEquals(NameKey.ofFolded(created.name().toLowerCase(Locale.ROOT)), created.nameKey());
        node.close();

        node = world.start();
        final Answer again = expect(NONE, world.device("phone", "Ignored"));
        assertEquals(List.of(created.accountId(), created.name(), false),
            List.of(again.accountId(), again.name(), again.isCreated()));
        assertEquals(created.accountId(), expect(NONE, world.token(created)).accountId());
        assertEquals(1, node.counters.sample("muster_world_logins_total", "", "kind", "TOKEN", "result", "ACCEPTED")
            .get());
    }

    @Test
    void shouldTakeTheChangesOfTheRecordOfErasuresAtAStart()
    {
        final Answer ada = expect(NONE, world.signUp("Ada"));
        final Answer bob = expect(NONE, world.signUp("Bob"));
        final AccountErasures erasures = new AccountErasures(world.erasures, System.err::println);
        erasures.add(new AccountErasure(1, ada.accountId(), 3, 0, false, false, true, 0, List.of()));
        erasures.add(new AccountErasure(2, bob.accountId(), 1, 0, true, false, false, 0, List.of()));
        erasures.add(new AccountErasure(3, 77, 1, 0, true, false, false, 0, List.of()));

        node.close();
        node = world.start();

        expect(CREDENTIAL_WRONG, world.password("Ada", PASSWORD));
        expect(OWNER_DELETED, world.token(bob));
    }

    @Test
    void shouldReserveTheNameOfAnAccount()
    {
        expect(NONE, world.device("phone", "Straße"));
        expect(NAME_TAKEN, AccountNode.checkName("STRASSE"));
        expect(NONE, AccountNode.checkName("Weg"));
        expect(NAME_TAKEN, world.device("tablet", "strasse"));
        expect(NAME_TAKEN, world.signUp("strasse"));
        assertEquals(1, world.count("accounts"));
    }

    @Test
    void shouldRefuseMalformedCredentialsAndCreateNothing()
    {
        expect(CREDENTIAL_MALFORMED, world.login(DEVICE, true, "", "", "x".repeat(15)));
        expect(CREDENTIAL_MALFORMED, world.login(DEVICE, true, "", "", "x".repeat(65)));
        expect(CREDENTIAL_MALFORMED, world.login(TOKEN, true, "", "", ""));
        for (final String address : List.of("", "ada", "a@b@c", "a b@c", "a\0@c"))
        {
            expect(CREDENTIAL_MALFORMED, world.login(EMAIL, true, "", address, PASSWORD));
        }
        expect(NAME_EMPTY, world.signUp(""));
        expect(PASSWORD_WEAK, world.login(NAME, true, "Ada", "", "Password123"));
        assertEquals(0, world.count("accounts"));
    }

    @Test
    void shouldLogInByAnAddressInAnyCaseAndTreatItAsText()
    {
        final long id = expect(NONE, world.login(EMAIL, true, "Ada", "o'Hara';--@Example.org", PASSWORD)).accountId();
        assertEquals(id, expect(NONE, world.login(EMAIL, false, "", "O'HARA';--@example.org", PASSWORD)).accountId());
        expect(CREDENTIAL_WRONG, world.login(EMAIL, true, "Bob", "o'hara';--@example.org", NEW_PASSWORD));
        expect(CREDENTIAL_WRONG, world.password("Ada", PASSWORD));
    }

    @Test
    void shouldTreatAnUnknownNameLikeAWrongPassword()
    {
        expect(NONE, world.signUp("Ada"));
        final Answer wrong = expect(CREDENTIAL_WRONG, world.password("Ada", NEW_PASSWORD));
        assertEquals(2, node.counters.value("password_hashes_total"));
        assertEquals(wrong, node.ask(world.password("Bob", NEW_PASSWORD)));
        assertEquals(3, node.counters.value("password_hashes_total"));
    }

    @Test
    void shouldHashAgainOnlyWhenTheParametersRise()
    {
        expect(NONE, world.signUp("Ada"));
        assertTrue(world.dump().contains("$argon2id$v=19$m=8,t=2,p=1$"));
        assertEquals(NONE, world.start("hashMemory", "16k").ask(world.password("Ada", PASSWORD)).code());
        expect(NONE, world.password("Ada", PASSWORD));
        assertTrue(world.dump().contains("$argon2id$v=19$m=16,t=2,p=1$"));
    }

    @Test
    void shouldEndATokenByTimeAndByNumber()
    {
        final Answer oldest = expect(NONE, world.device("phone", "Ada"));
        IntStream.range(1, Tokens.TOKENS_MAX).forEach((i) -> expect(NONE, world.device("phone", "")));
        assertEquals(oldest.token(), expect(NONE, world.token(oldest)).token());
        final Answer newest = expect(NONE, world.device("phone", ""));
        expect(TOKEN_EXPIRED, world.token(oldest));
        assertEquals(Tokens.TOKENS_MAX, world.count("account_tokens"));

        expect(TOKEN_FOREIGN, world.login(TOKEN, false, "", "", "B" + newest.token().substring(1)));
        expect(TOKEN_EXPIRED, world.login(TOKEN, false, "", "", newest.token().substring(0, 48) + "A".repeat(16)));
        world.nowMs.addAndGet(TimeUnit.DAYS.toMillis(30) - 1);
        expect(NONE, world.token(newest));
        world.nowMs.incrementAndGet();
        expect(TOKEN_EXPIRED, world.token(newest));
    }

    @Test
    void shouldFreeNoCredentialOfAMutedPlayerByAnUnlinkOrADeletion()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        final Credential phone = expect(NONE, world.describe(ada)).credentials().get(0);
        final long untilMs = world.nowMs.get() + 1;
        expect(NONE, muted(untilMs, world.link(ada, EMAIL, "ada@example.org", PASSWORD)));

        expect(RefusalCode.MUTED, muted(untilMs, world.unlink(ada, phone)));
        expect(NONE, muted(untilMs, world.delete(ada)));
        expect(ACCOUNT_BANNED, world.device("phone", "Eve"));
        world.nowMs.incrementAndGet();
        expect(NONE, world.device("phone", "Eve"));
    }

    static Outbox.Encoding muted(final long untilMs, final Outbox.Encoding call)
    {
        return (buffer, header) ->
        {
            final int length = call.encode(buffer, header);
            new PlayerCallEncoder().wrapAndApplyHeader(buffer, 0, header).mutedUntilMs(untilMs);

            return length;
        };
    }

    @Test
    void shouldLinkAndUnlinkCredentials()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        final Credential phone = expect(NONE, world.describe(ada)).credentials().get(0);
        expect(CREDENTIAL_LAST, world.unlink(ada, phone));
        expect(PASSWORD_NONE, world.changePassword(ada, PASSWORD, NEW_PASSWORD));
        expect(NONE, world.link(ada, EMAIL, "ada@example.org", PASSWORD));
        expect(CREDENTIAL_PRESENT, world.link(ada, EMAIL, "second@example.org", PASSWORD));
        expect(CREDENTIAL_WRONG, world.link(ada, NAME, "", NEW_PASSWORD));
        expect(CREDENTIAL_MALFORMED, world.link(ada, TOKEN, "", ada.token()));
        expect(CREDENTIAL_MALFORMED, world.link(ada, CredentialKind.SBE_UNKNOWN, "\0", ""));

        final Answer after = expect(NONE, world.unlink(ada, phone));
        assertEquals(List.of("ada@example.org"), after.credentials().stream().map(Credential::subject).toList());
        assertEquals(after, node.ask(world.unlink(ada, phone)));
        expect(TOKEN_EXPIRED, world.token(ada));
        expect(ACCOUNT_UNKNOWN, world.login(DEVICE, false, "", "", secretOf("phone")));
        assertEquals(ada.accountId(), node.ask(world.login(EMAIL, false, "", "ada@example.org", PASSWORD)).accountId());
    }

    @Test
    void shouldRefuseForeignAndTooManyCredentials()
    {
        final Answer ada = expect(NONE, world.login(EMAIL, true, "Ada", "ada@example.org", PASSWORD));
        final Answer bob = expect(NONE, world.device("phone", "Bob"));
        expect(CREDENTIAL_TAKEN, world.link(ada, DEVICE, "", secretOf("phone")));
        expect(CREDENTIAL_TAKEN, world.link(bob, EMAIL, "ada@example.org", NEW_PASSWORD));
        expect(PASSWORD_NONE, world.changePassword(bob, NEW_PASSWORD, PASSWORD));
        expect(NONE, world.unlink(bob, expect(NONE, world.describe(ada)).credentials().get(0)));
        IntStream.range(1, AccountCalls.CREDENTIALS_MAX)
            .forEach((i) -> expect(NONE, world.link(ada, DEVICE, "", secretOf("number " + i))));
        expect(CREDENTIALS_TOO_MANY, world.link(ada, NAME, "", PASSWORD));
        expect(ACCOUNT_REQUIRED, world.describe(Answer.of(NONE, 0, "")));
    }

    @Test
    void shouldEndOneOwnToken()
    {
        final Answer phone = expect(NONE, world.signUp("Ada"));
        final Answer desktop = expect(NONE, world.password("Ada", PASSWORD));
        final Answer bob = expect(NONE, world.device("tablet", "Bob"));

        expect(NONE, world.endToken(phone, phone.token()));
        expect(NONE, world.endToken(phone, bob.token()));

        expect(TOKEN_EXPIRED, world.token(phone));
        expect(NONE, world.describe(expect(NONE, world.token(desktop))));
        expect(NONE, world.token(bob));
    }

    @Test
    void shouldLogOutEverywhereWhenThePasswordChanges()
    {
        final Answer ada = expect(NONE, world.signUp("Ada"));
        expect(CREDENTIAL_WRONG, world.changePassword(ada, NEW_PASSWORD, NEW_PASSWORD));
        expect(PASSWORD_WEAK, world.changePassword(ada, PASSWORD, "short"));
        expect(NONE, world.changePassword(ada, PASSWORD, NEW_PASSWORD));

        assertRevoked(ada, 1, ACCOUNT_LOGGED_OUT, node.revocation());
        expect(TOKEN_EXPIRED, world.token(ada));
        expect(CREDENTIAL_WRONG, world.password("Ada", PASSWORD));
        expect(NONE, world.describe(expect(NONE, world.password("Ada", NEW_PASSWORD))));
    }

    @Test
    void shouldRefuseTheCallsOfAConnectionThatWasLoggedOutOrBanned()
    {
        final Answer stale = expect(NONE, world.signUp("Ada"));
        operator.logOut(stale.accountId()).join();
        final Answer banned = expect(NONE, world.signUp("Bob"));
        operator.ban(banned.accountId(), "cheating", 0).join();

        Map.of(stale, ACCOUNT_LOGGED_OUT, banned, ACCOUNT_BANNED).forEach((login, code) ->
        {
            expect(code, world.describe(login));
            expect(code, world.link(login, DEVICE, "", secretOf("thief")));
            expect(code, world.unlink(login, operator.describe(login.accountId()).join().credentials().get(0)));
            expect(code, world.changePassword(login, PASSWORD, NEW_PASSWORD));
            expect(code, world.logOutEverywhere(login));
            expect(code, world.delete(login));
        });
    }

    @Test
    void shouldGiveTheSameReplyToARequestOnTwoNodesAtOnce()
    {
        final AccountNode other = world.start();
        for (int i = 0; i < RACES; i++)
        {
            final Answer guest = race(other, world.device("number " + i, "Guest" + i));
            assertEquals(2, race(other, world.link(guest, EMAIL, i + "@example.org", PASSWORD)).credentials().size());
            race(other, world.changePassword(guest, PASSWORD, NEW_PASSWORD));
            final Answer named = race(other, world.signUp("Named" + i));
            race(other, world.logOutEverywhere(named));
            final Answer unnamed = race(other, world.login(EMAIL, true, "", i + "@example.com", PASSWORD));
            race(other, world.delete(unnamed));
            assertTrue(guest.isCreated() && named.isCreated() && unnamed.isCreated());
        }
        assertEquals(3 * RACES, world.count("accounts WHERE key_epoch = 1"));
        assertEquals(3 * RACES, world.count("accounts"));
        assertEquals(0, world.count("account_guesses"));
    }

    /** Sends a request to two nodes at once, and then once more. */
    private Answer race(final AccountNode other, final Outbox.Encoding request)
    {
        node.send(request);
        other.send(request);
        final List<Answer> answers = List.of(node.answer(), other.answer(), node.ask(request));
        assertEquals(NONE, answers.get(0).code());
        assertEquals(1, answers.stream().map((it) ->
            List.of(it.code(), it.accountId(), it.name(), it.isCreated(), it.credentials())).distinct().count(),
            answers::toString);
        return answers.get(0);
    }

    @Test
    void shouldLetNoRefusalUndoTheWritesOfOthers()
    {
        expect(NONE, world.device("first", "Taken"));
        IntStream.range(0, 60).forEach((i) -> node.send(world.device("number " + i, i % 3 == 0 ? "Taken" : "")));
        assertEquals(Map.of(NONE, 40L, NAME_TAKEN, 20L), codesOf(60));
        assertEquals(41, world.count("accounts"));
    }

    @Test
    void shouldDelayGuessesOnAllNodesAndLockNobodyOut()
    {
        world.network = HOME;
        final Answer ada = expect(NONE, world.signUp("Ada"));
        expect(NONE, world.link(ada, DEVICE, "", secretOf("phone")));
        final List<Long> delaysMs = new ArrayList<>();
        for (int guess = 0; guess < 12; guess++)
        {
            world.network++;
            final Answer answer = node.ask(world.password("Ada", "guess " + guess));
            if (answer.code() == GUESSES_TOO_MANY)
            {
                delaysMs.add(answer.untilMs() - world.nowMs.getAndSet(answer.untilMs()));
                expect(CREDENTIAL_WRONG, world.password("Ada", "guess " + guess));
            }
        }
        assertEquals(List.of(1_000L, 2_000L, 4_000L, 8_000L, 16_000L, 32_000L, 60_000L), delaysMs);

        node = world.start();
        expect(GUESSES_TOO_MANY, world.password("Ada", PASSWORD));
        expect(NONE, world.token(ada));
        world.network = HOME;
        expect(NONE, world.password("Ada", PASSWORD));
        world.network = HOME + 1;
        expect(GUESSES_TOO_MANY, world.password("Ada", "one more guess"));
        expect(NONE, world.device("phone", ""));
    }

    @Test
    void shouldCreateNoAccountAndCountNoGuessForAFullSessionNode()
    {
        expect(NONE, world.signUp("Ada"));

        expect(ACCOUNT_UNKNOWN, AccountNode.ofFullNode(world.signUp("Bob")));
        expect(NONE, AccountNode.ofFullNode(world.signUp("Ada")));

        assertEquals(1, world.count("accounts"));
        assertEquals(0, world.count("account_guesses"));
    }

    @Test
    void shouldCountARepeatedGuessOnce()
    {
        final AccountNode other = world.start();
        expect(NONE, world.signUp("Ada"));
        final Outbox.Encoding guess = world.password("Ada", NEW_PASSWORD);
        for (int i = 0; i < 2 * RACES; i++)
        {
            other.send(guess);
            expect(CREDENTIAL_WRONG, guess);
            assertEquals(CREDENTIAL_WRONG, other.answer().code());
        }
        assertEquals(1, world.count("account_guesses"));
    }

    @Test
    void shouldAnswerOnlyFiveOfManyGuessesThatArriveTogether()
    {
        expect(NONE, world.signUp("Ada"));
        IntStream.range(0, 30).forEach((i) -> node.send(world.password("Ada", "guess " + i)));
        assertEquals(Map.of(CREDENTIAL_WRONG, 5L, GUESSES_TOO_MANY, 25L), codesOf(30));
    }

    @Test
    void shouldLimitTheFailuresOfANetworkButNotItsDevices()
    {
        node = world.start("networkFailuresMax", "2");
        final Answer ada = expect(NONE, world.signUp("Ada"));
        final Outbox.Encoding repeated = world.password("Bob", PASSWORD);
        IntStream.range(0, 3).forEach((i) -> expect(CREDENTIAL_WRONG, repeated));
        expect(CREDENTIAL_WRONG, world.password("Ada", NEW_PASSWORD));
        final long untilMs = expect(GUESSES_TOO_MANY, world.password("Cy", PASSWORD)).untilMs();

        expect(NONE, world.token(ada));
        expect(NONE, world.device("phone", ""));
        world.network = HOME;
        expect(CREDENTIAL_WRONG, world.password("Cy", PASSWORD));
        world.network = AccountFixture.LOOPBACK;
        world.nowMs.set(untilMs);
        expect(NONE, world.password("Ada", PASSWORD));
    }

    @Test
    void shouldLimitTheNewAccountsOfANetworkButNotOfLoopback()
    {
        node = world.start("networkAccountsMax", "2");
        IntStream.range(0, 3).forEach((i) -> expect(NONE, world.device("bot " + i, "")));
        world.network = HOME;
        expect(NONE, world.device("phone", ""));
        expect(NONE, world.signUp("Ada"));
        expect(ACCOUNTS_TOO_MANY, world.signUp("Bob"));
        final long untilMs = expect(ACCOUNTS_TOO_MANY, world.device("tablet", "")).untilMs();
        expect(NONE, world.device("phone", ""));
        world.nowMs.set(untilMs);
        expect(NONE, world.device("tablet", ""));
    }

    @Test
    void shouldNotUseUpTheLimitOfANetworkWhenTheClockIsSetBack()
    {
        node = world.start("networkAccountsMax", "2");
        world.network = HOME;
        expect(NONE, world.device("phone", ""));

        world.nowMs.addAndGet(-TimeUnit.HOURS.toMillis(1));

        expect(NONE, world.device("tablet", ""));
        expect(ACCOUNTS_TOO_MANY, world.device("laptop", ""));
    }

    @Test
    void shouldTellOnlyTheOwnerTheReasonAndTheEndOfABan()
    {
        final Answer ada = expect(NONE, world.signUp("Ada"));
        final long endMs = world.nowMs.get() + 60_000;
        assertEquals(AccountState.BANNED, operator.ban(ada.accountId(), "rude", endMs).join().state());
        assertRevoked(ada, 1, ACCOUNT_BANNED, node.revocation());
        for (final Outbox.Encoding login : List.of(world.token(ada), world.password("Ada", PASSWORD)))
        {
            final Answer refused = expect(ACCOUNT_BANNED, login);
            assertEquals(List.of("rude", endMs), List.of(refused.detail(), refused.untilMs()));
        }
        expect(CREDENTIAL_WRONG, world.password("Ada", NEW_PASSWORD));

        world.nowMs.set(endMs);
        expect(TOKEN_EXPIRED, world.token(ada));
        expect(NONE, world.password("Ada", PASSWORD));
        operator.ban(ada.accountId(), "", 0).join();
        assertEquals(0, expect(ACCOUNT_BANNED, world.password("Ada", PASSWORD)).untilMs());
        operator.unban(ada.accountId()).join();
        expect(NONE, world.password("Ada", PASSWORD));
    }

    @Test
    void shouldTellTheMasterAndTheProfileOfABanAndOfItsLifting()
    {
        final long id = expect(NONE, world.signUp("Ada")).accountId();
        final Profiles profiles = node.accounts.messages().profiles();
        operator.ban(id, "cheating", 0).join();
        node.revocation();
        operator.setPassword(id, NEW_PASSWORD).join();
        node.revocation();
        assertEquals(Set.of(id), profiles.bannedAmong(List.of(id)).join());

        operator.unban(id).join();
        node.revocation();
        assertEquals(List.of(List.of(id, Long.MAX_VALUE), List.of(id, Long.MAX_VALUE), List.of(id, 0L)), node.bans);
        assertEquals(Set.of(), profiles.bannedAmong(List.of(id)).join());
    }

    @Test
    void shouldKnowNoProfileOfADeletedAccount()
    {
        final long id = expect(NONE, world.signUp("Ada")).accountId();
        operator.delete(id).join();

        assertEquals(Map.of(), node.accounts.messages().profiles().byIds(List.of(id)).join());
        assertTrue(node.accounts.messages().profiles().byName("Ada").join().isEmpty());
    }

    @Test
    void shouldKeepTheStoreAndTheCredentialsOfABannedAccount()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        store(ada, 1, Change.add("coins", 5, "win"));
        operator.ban(ada.accountId(), "cheating", 0).join();
        store(ada, 2, Change.add("coins", 2, "win"));
        operator.unban(ada.accountId()).join();

        assertEquals(Map.of("coins", 7L), world.store.peek(ada.accountId()).balances());
        assertEquals(ada.accountId(), expect(NONE, world.device("phone", "Ada")).accountId());
    }

    @Test
    void shouldHoldTheCredentialsOfABannedAccountAfterItsDeletionUntilTheBanEnds()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        expect(NONE, world.link(ada, EMAIL, "ada@example.org", PASSWORD));
        final long endMs = world.nowMs.get() + 60_000;
        operator.ban(ada.accountId(), "cheating", endMs).join();
        assertEquals(List.of(), operator.delete(ada.accountId()).join().credentials());

        assertEquals(endMs, expect(ACCOUNT_BANNED, world.device("phone", "Eve")).untilMs());
        expect(ACCOUNT_BANNED, world.link(expect(NONE, world.signUp("Eve")), EMAIL, "ada@example.org", PASSWORD));
        assertFalse(world.dump().contains("example.org"));
        world.nowMs.set(endMs);
        expect(NONE, world.device("phone", "Ada"));
    }

    @Test
    void shouldFreeHeldCredentialsAtAnUnban()
    {
        final long id = expect(NONE, world.device("phone", "Ada")).accountId();
        operator.ban(id, "cheating", 0).join();
        operator.delete(id).join();
        expect(ACCOUNT_BANNED, world.device("phone", "Ada"));

        operator.unban(id).join();
        expect(NONE, world.device("phone", "Ada"));
    }

    @Test
    void shouldRepeatTheRevocationOfADeadNodeUntilTheMasterConfirmsIt()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        node.isLinked = false;
        expect(NONE, world.logOutEverywhere(ada));
        node.close();

        node = world.start();
        final Revoked command = node.revocation();
        assertRevoked(ada, 1, ACCOUNT_LOGGED_OUT, command);
        assertEquals(command, node.sweep().revocation());
        node.confirm(command);
        while (node.counters.value("account_revocations_pending") != 0)
        {
            node.sweep();
        }
        assertEquals(0, world.count("account_revocations"));
    }

    @Test
    void shouldNotPileUpRevocationsWhileTheLinkIsDown()
    {
        node.isLinked = false;
        expect(NONE, world.logOutEverywhere(expect(NONE, world.device("phone", "Ada"))));
        IntStream.range(0, 10).forEach((i) -> node.sweep());
        node.isLinked = true;
        node.revocation();
        assertTrue(node.revocations.size() <= 1, node.revocations::toString);
    }

    @Test
    void shouldFinishADeletionOnAnotherNodeWhenTheStoreIsBack()
    {
        final Answer ada = expect(NONE, world.login(EMAIL, true, "Ada Byron", "ada@example.org", PASSWORD));
        store(ada, 1, Change.add("coins", 5, "win"));
        world.store.setAway(true);
        expect(NONE, world.delete(ada));
        assertRevoked(ada, 1, OWNER_DELETED, node.revocation());
        assertEquals(AccountState.DELETING, operator.delete(ada.accountId()).join().state());
        assertFalse(world.dump().matches("(?s).*(Ada Byron|example|argon2).*"), world::dump);
        expect(OWNER_DELETED, world.token(ada));
        node.close();

        world.store.setAway(false);
        node = world.start();
        assertEquals(AccountState.DELETED, node.accounts.operations().describe(ada.accountId()).join().state());
        assertEquals(OWNER_DELETED, world.store.read(ada.accountId(), 0, null).join().code());
        assertNotEquals(ada.accountId(),
            expect(NONE, world.login(EMAIL, true, "Ada Byron", "ada@example.org", PASSWORD)).accountId());
    }

    @Test
    void shouldFindAnAccountAndGiveAGuestAPassword()
    {
        final Answer ada = expect(NONE, world.login(EMAIL, true, "Ada", "ada@example.org", PASSWORD));
        for (final String text : List.of("ADA", "Ada@Example.org", Long.toString(ada.accountId())))
        {
            assertEquals(List.of(ada.accountId()), operator.find(text).join().stream().map(Account::id).toList());
        }
        Stream.of("", "%", "' OR ''='", "\0", "9".repeat(30))
            .forEach((text) -> assertEquals(List.of(), operator.find(text).join()));

        final Answer guest = expect(NONE, world.device("phone", "Bob"));
        assertRefused(PASSWORD_WEAK, operator.setPassword(guest.accountId(), "12345678"));
        operator.setPassword(guest.accountId(), NEW_PASSWORD).join();
        expect(TOKEN_EXPIRED, world.token(guest));
        assertEquals(guest.accountId(), expect(NONE, world.password("bob", NEW_PASSWORD)).accountId());
    }

    @Test
    void shouldLeaveAThiefNothingAfterARecovery()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        expect(NONE, world.link(ada, DEVICE, "", secretOf("thief")));
        expect(NONE, world.link(ada, EMAIL, "thief@example.org", PASSWORD));
        assertEquals(3, operator.setPassword(ada.accountId(), PASSWORD, true).join().credentials().size());

        operator.setPassword(ada.accountId(), NEW_PASSWORD).join();

        expect(ACCOUNT_UNKNOWN, world.login(DEVICE, false, "", "", secretOf("thief")));
        expect(CREDENTIAL_WRONG, world.login(EMAIL, false, "", "thief@example.org", NEW_PASSWORD));
        assertEquals(ada.accountId(), expect(NONE, world.password("Ada", NEW_PASSWORD)).accountId());
    }

    @Test
    void shouldLetAnOperatorUnlinkAllButTheLastCredential()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        final long phone = expect(NONE, world.describe(ada)).credentials().get(0).id();
        assertRefused(CREDENTIAL_LAST, operator.unlink(ada.accountId(), phone));
        expect(NONE, world.link(ada, NAME, "", PASSWORD));

        operator.unlink(ada.accountId(), phone).join();

        assertEquals(ACCOUNT_LOGGED_OUT, node.revocation().code());
        expect(ACCOUNT_UNKNOWN, world.login(DEVICE, false, "", "", secretOf("phone")));
        assertRefused(RefusalCode.CREDENTIAL_UNKNOWN, operator.unlink(ada.accountId(), phone));
    }

    @Test
    void shouldConfirmOnlyACredentialOfTheSameAccount()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        final Answer eve = expect(NONE, world.device("thief", "Eve"));
        expect(NONE, world.link(eve, EMAIL, "eve@example.org", PASSWORD));

        expect(NONE, world.confirm(ada, DEVICE, "", secretOf("phone")));
        expect(NONE, world.confirm(eve, EMAIL, "eve@example.org", PASSWORD));
        expect(CREDENTIAL_WRONG, world.confirm(eve, EMAIL, "eve@example.org", NEW_PASSWORD));
        expect(CREDENTIAL_WRONG, world.confirm(ada, DEVICE, "", secretOf("thief")));
        expect(CREDENTIAL_WRONG, world.confirm(ada, EMAIL, "eve@example.org", PASSWORD));
        expect(CREDENTIAL_WRONG, world.confirm(ada, NAME, "", ""));
        expect(CREDENTIAL_MALFORMED, world.confirm(ada, TOKEN, "", ada.token()));
    }

    @Test
    void shouldContinueNoDeletionUntilTheMasterHasAcceptedTheDatabase()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        node.accounts.followLevel(() -> Schema.FIRST_LEVEL);
        world.store.setAway(true);
        operator.delete(ada.accountId()).join();
        world.store.setAway(false);
        node.sweep().revocations.clear();
        world.nowMs.addAndGet(TimeUnit.MINUTES.toMillis(1));

        assertEquals(0, node.sweep().sweep().revocations.size());

        node.accounts.followLevel(() -> ClusterRules.LEVEL_MIN);
        assertEquals(ada.accountId(), node.sweep().sweep().revocations.element().accountId());
    }

    @Test
    void shouldLinkAChosenNameOrNothing()
    {
        final Answer guest = expect(NONE, world.device("phone", ""));
        expect(NONE, world.signUp("Bob"));
        expect(NAME_TAKEN, world.link(guest, NAME, "BOB", PASSWORD));
        assertEquals(1, expect(NONE, world.describe(guest)).credentials().size());

        assertEquals("Ada", expect(NONE, world.link(guest, NAME, " Ada ", PASSWORD)).name());

        assertEquals(guest.accountId(), expect(NONE, world.password("ada", PASSWORD)).accountId());
        expect(NONE, AccountNode.checkName(guest.name()));
        assertRefused(RefusalCode.NAME_SYMBOL, operator.rename(guest.accountId(), "<b>"));
    }

    @Test
    void shouldUndoNoRenameAndNoUnlinkByTheLateRepeatOfALink()
    {
        final Answer guest = expect(NONE, world.device("phone", ""));
        final Outbox.Encoding link = world.link(guest, NAME, "Ada", PASSWORD);
        expect(NONE, world.unlink(guest,
            expect(NONE, link).credentials().stream().filter((it) -> it.kind() == NAME).findFirst().orElseThrow()));
        operator.rename(guest.accountId(), "Eve").join();

        final Answer repeated = expect(NONE, link);

        assertEquals("Eve", repeated.name());
        assertEquals(1, repeated.credentials().size());
    }

    @Test
    void shouldSendANewNameAtOnceAndFinallyFromAnyNode()
    {
        expect(NONE, world.rename(expect(NONE, world.signUp("Ada")), "ADA"));
        assertEquals("ADA FALSE", node.confirmRename());
        assertEquals(0, node.sweep().renames.size());

        node.close();
        world.nowMs.addAndGet(Renames.SETTLE_MS);
        node = world.start();

        assertEquals("ADA TRUE", node.confirmRename());
        while (world.count("account_renames") > 0)
        {
            node.sweep();
        }
    }

    @Test
    void shouldEmitEachStepOfALifeOnceAndTheDeletionAfterTheErasure()
    {
        expect(NONE, world.device("phone", "Ada"));
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        Stream.of(1, 2).forEach((attempt) -> expect(NONE, world.rename(ada, "Byron")));
        operator.setPassword(ada.accountId(), PASSWORD).join();
        world.store.setAway(true);
        operator.delete(ada.accountId()).join();
        world.store.setAway(false);

        assertEquals(List.of("created", "renamed", "unlinked", "linked", "password-changed", "logged-out"),
            stepsOf(node));
        assertEquals(List.of("deleted"), stepsOf(world.start()));
        assertFalse(node.events.toString().contains("Byron"));
    }

    private static List<String> stepsOf(final AccountNode emitter)
    {
        return emitter.events.stream().distinct().map((it) -> it.replaceAll(".*muster\\.\\w+\\.(.*?).v1.*", "$1"))
            .toList();
    }

    @Test
    void shouldEmitTheEventsOfADeadNodeInTheirOrder()
    {
        node.storesEvents = false;
        final long ada = expect(NONE, world.device("phone", "Ada")).accountId();
        Stream.of(1, 2).forEach((attempt) -> operator.ban(ada, "cheating", 0).join());
        expect(NONE, world.device("tablet", "Bob"));

        final AccountNode other = world.start();
        other.accounts.operations().unban(ada).join();
        assertEquals(List.of("created", "banned", "logged-out", "unbanned"), stepsOf(other));

        world.nowMs.addAndGet(AccountEvents.ORPHANED_MS);
        Await.until(60, () -> "Bob's event", () -> stepsOf(other.sweep()).size() == 5);
        Await.until(60, () -> "an empty table", () -> world.start().events.isEmpty());
    }

    @Test
    void shouldRefuseInvalidOperations()
    {
        final long id = expect(NONE, world.device("phone", "Ada")).accountId();
        assertRefused(ACCOUNT_UNKNOWN, operator.ban(id + 1, "", 0));
        assertThrows(IllegalArgumentException.class, () -> operator.ban(id, "ä".repeat(81), 0));
        assertThrows(IllegalArgumentException.class, () -> operator.ban(id, "", world.nowMs.get()));
        assertEquals(AccountState.DELETED, operator.delete(id).join().state());
        assertRefused(OWNER_DELETED, operator.setPassword(id, PASSWORD));
        assertRefused(OWNER_DELETED, operator.export(id));
    }

    @Test
    void shouldExportEverythingAndKeepNoSecretAnywhere()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        expect(NONE, world.link(ada, EMAIL, "ada@example.org", PASSWORD));
        expect(CREDENTIAL_WRONG, world.login(EMAIL, false, "", "ada@example.org", NEW_PASSWORD));
        store(ada, 1, Change.put(Keyword.of("saves"), "a", -1, "ä".getBytes(StandardCharsets.UTF_8)));
        store(ada, 2, Change.put(Keyword.of("saves"), "b", -1, new byte[] {-1}));
        LongStream.range(3, 1_004).forEach((number) -> store(ada, number, Change.add("coins", 1, "win")));

        final JsonNode export = operator.export(ada.accountId()).join();
        assertEquals(List.of("Ada", "1001", "ä", "/w==", "1", "true"), Stream.of("/account/name", "/balances/coins",
            "/documents/0/text", "/documents/1/base64", "/ledger/1000/entry", "/isLedgerComplete")
            .map((path) -> export.at(path).asText()).toList());
        assertEquals(Set.of("", "ada@example.org"), Set.copyOf(export.findValuesAsText("subject")));
        assertFalse(export.toString().contains("argon2"));
        final String everything = export + world.dump() + node.warnings;
        Stream.of(PASSWORD, NEW_PASSWORD, secretOf("phone"), ada.token())
            .forEach((secret) -> assertFalse(everything.contains(secret), secret));
        world.store.setAway(true);
        assertRefused(STORE_AWAY, operator.export(ada.accountId()));
    }

    @Test
    void shouldExportTheOwnMessagesOfEachSharedChannelThatStillExists()
    {
        final long id = expect(NONE, world.device("phone", "Ada")).accountId();
        final Chat chat = new Chat(world.store, new Outbox(() -> {}), () -> 0);
        for (final String channel : List.of("named:#5", "guild:7", "guild:8", "party:9", "sent:" + id))
        {
            LongStream.range(0, 3).forEach((i) -> chat.post(ChatChannels.parse(channel), i,
                new ChatEntry(ChatEntryKind.TEXT, id + i % 2, 1, 0, "text" + i)).join());
        }
        world.store.erase(Owners.ofGuild(8)).join();

        final List<String> messages = operator.export(id).join().path("channelMessages").valueStream()
            .map((it) -> it.path("channel").asText() + " " + it.path("text").asText()).sorted().toList();

        assertEquals(List.of("guild:7 text0", "guild:7 text2", "named:#5 text0", "named:#5 text2", "party:9 text0",
            "party:9 text2"), messages);
    }

    @Test
    void shouldResetAPasswordOnceByTheMailedCodeAndEndAllTokens()
    {
        node = world.start("mail.url", "print");
        final Answer ada = expect(NONE, world.login(EMAIL, true, "Ada", "ada@example.org", PASSWORD));
        expect(RefusalCode.MAIL_SENT, world.forgot(" ADA@example.org"));
        final String code = mailedCode(1);
        assertFalse(world.dump().contains(code.substring(0, 5)));

        expect(RefusalCode.PASSWORD_WEAK, world.reset("ada@example.org", code, "password"));
        expect(RefusalCode.MAIL_CODE_WRONG, world.reset("bob@example.org", code, NEW_PASSWORD));
        final Outbox.Encoding reset = world.reset("ada@example.org", " " + code.toLowerCase(Locale.ROOT), NEW_PASSWORD);
        assertEquals(ada.accountId(), expect(NONE, reset).accountId());
        assertEquals(1, expect(NONE, reset).keyEpoch());

        expect(RefusalCode.MAIL_CODE_WRONG, world.reset("ada@example.org", code, NEW_PASSWORD));
        expect(RefusalCode.TOKEN_EXPIRED, world.token(ada));
        expect(NONE, world.login(EMAIL, false, "", "ada@example.org", NEW_PASSWORD));
        assertTrue(node.accounts.operations().describe(ada.accountId()).join().isEmailVerified());
    }

    @Test
    void shouldLockOutTheDevicesOfAnAccountAfterAReset()
    {
        node = world.start("mail.url", "print");
        final Answer guest = expect(NONE, world.device("phone", "Ada"));
        expect(NONE, world.link(guest, EMAIL, "ada@example.org", PASSWORD));
        expect(RefusalCode.MAIL_SENT, world.forgot("ada@example.org"));

        expect(NONE, world.reset("ada@example.org", mailedCode(1), NEW_PASSWORD));

        expect(TOKEN_EXPIRED, world.token(guest));
        expect(TOKEN_EXPIRED, world.device("phone", "Eve"));
        assertEquals(1, world.count("accounts"));
        assertNotEquals(guest.accountId(), expect(NONE, world.device("another secret", "Eve")).accountId());
    }

    @Test
    void shouldUndoTheDeletionOfAPlayerByItsAddress()
    {
        final Answer ada = deleteVerifiedAccount();
        world.nowMs.addAndGet(FormerCredentials.PERIOD_MS - 1);
        node.sweep();
        expect(RefusalCode.MAIL_SENT, world.forgot("ada@example.org"));

        assertEquals(ada.accountId(),
            expect(NONE, world.reset("ada@example.org", mailedCode(2), NEW_PASSWORD)).accountId());

        world.nowMs.addAndGet(FormerCredentials.PERIOD_MS);
        final Account account = node.sweep().accounts.operations().describe(ada.accountId()).join();
        assertEquals(List.of("Ada", AccountState.ACTIVE), List.of(account.name(), account.state()));
        assertEquals(NONE, world.store.read(ada.accountId(), 0, null).join().code());
        expect(NONE, world.login(EMAIL, false, "", "ada@example.org", NEW_PASSWORD));
    }

    @Test
    void shouldEraseAClosedAccountAfterThePeriod()
    {
        final Answer ada = deleteVerifiedAccount();
        assertNotEquals(ada.accountId(), expect(NONE, world.device("phone", "Bob")).accountId());

        world.nowMs.addAndGet(FormerCredentials.PERIOD_MS);

        Await.until(60, () -> "the erasure", () ->
            node.sweep().accounts.operations().describe(ada.accountId()).join().state() == AccountState.DELETED);
        assertEquals(OWNER_DELETED, world.store.read(ada.accountId(), 0, null).join().code());
        assertFalse(world.dump().contains(CredentialKey.ofEmail("ada@example.org").digest()));
        Await.until(60, () -> "the last revocation",
            () -> node.sweep().revocations.stream().anyMatch((it) -> it.code() == OWNER_DELETED));
        expect(NONE, world.signUp("Ada"));
    }

    @Test
    void shouldStoreNoFormerCredentialWhileThePreviousReleaseMayRun()
    {
        world.close();
        world = newFixture();
        world.level = ClusterRules.LEVEL_MIN;
        node = world.start("mail.url", "print");
        expect(NONE, world.link(expect(NONE, world.device("phone", "Ada")), EMAIL, "ada@example.org", PASSWORD));
        expect(RefusalCode.MAIL_SENT, world.forgot("ada@example.org"));
        final Answer ada = expect(NONE, world.reset("ada@example.org", mailedCode(1), NEW_PASSWORD));

        expect(NONE, world.device("phone", "Bob"));
        expect(NONE, world.delete(ada));

        assertEquals("", node.accounts.operations().describe(ada.accountId()).join().name());
    }

    private Answer deleteVerifiedAccount()
    {
        node = world.start("mail.url", "print");
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        expect(NONE, world.link(ada, EMAIL, "ada@example.org", PASSWORD));
        expect(NONE, world.verify(ada, null));
        expect(NONE, world.verify(ada, mailedCode(1)));

        assertEquals(List.of(), expect(NONE, world.delete(ada)).credentials());

        assertRevoked(ada, 1, ACCOUNT_LOGGED_OUT, node.revocation());
        expect(OWNER_DELETED, world.token(ada));
        assertEquals(AccountState.DELETING, operator.describe(ada.accountId()).join().state());
        assertFalse(world.dump().matches("(?s).*(example|argon2).*"), world::dump);
        assertTrue(world.dump().contains(CredentialKey.ofEmail("ada@example.org").digest()));
        return ada;
    }

    @Test
    void shouldVerifyOnlyTheAddressToWhichTheCodeWasMailed()
    {
        node = world.start("mail.url", "print");
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        final Answer linked = expect(NONE, world.link(ada, EMAIL, "ada@example.org", PASSWORD));
        expect(NONE, world.verify(ada, null));
        expect(NONE, world.unlink(ada, linked.credentials().stream().filter((it) -> it.kind() == EMAIL).findFirst()
            .orElseThrow()));
        expect(NONE, world.link(ada, EMAIL, "bob@example.org", PASSWORD));

        expect(RefusalCode.MAIL_CODE_WRONG, world.verify(ada, mailedCode(1)));
        expect(NONE, world.verify(ada, null));
        expect(NONE, world.verify(ada, mailedCode(2)));

        assertTrue(node.accounts.operations().describe(ada.accountId()).join().isEmailVerified());
        assertEquals(1, node.events.stream().filter((it) -> it.contains("email-verified")).count());
    }

    @Test
    void shouldAcceptAPasswordHoweverItsAccentsAreComposed()
    {
        final String composed = "cr\u00E8me br\u00FBl\u00E9e 77";
        final String decomposed = Normalizer.normalize(composed, Normalizer.Form.NFD);
        final String mixed = "cre\u0300me br\u00FBl\u00E9e 77";
        expect(NONE, world.login(NAME, true, "Ada", "", decomposed));
        expect(NONE, world.login(NAME, true, "Eve", "", mixed));

        List.of("Ada", "Eve").forEach((name) ->
            List.of(composed, decomposed, mixed).forEach((form) -> expect(NONE, world.password(name, form))));
        expect(RefusalCode.CREDENTIAL_WRONG, world.password("Ada", "creme brulee 77"));
    }

    @Test
    void shouldListEachAccountOnceByPages()
    {
        final Set<Long> created = IntStream.range(0, 7)
            .mapToObj((i) -> expect(NONE, world.device("phone " + i, "")).accountId()).collect(Collectors.toSet());

        final List<Account> first = operator.list(0, 4).join();
        final List<Account> rest = operator.list(first.get(3).id(), 4).join();

        assertEquals(List.of(4, 3), List.of(first.size(), rest.size()));
        assertEquals(
            created, Stream.concat(first.stream(), rest.stream()).map(Account::id).collect(Collectors.toSet()));
    }

    /** Waits for the printed mail with a number, from 1. */
    String mailedCode(final int number)
    {
        return node.mailedCode(number);
    }

    void expectOutage(final Answer login)
    {
        expect(ACCOUNTS_AWAY, world.token(login));
        assertEquals(1, node.sweep().counters.value("accounts_away"));
        expect(ACCOUNTS_AWAY, world.password("Ada", PASSWORD));
        expect(ACCOUNTS_AWAY, world.describe(login));
        expect(ACCOUNTS_AWAY, AccountNode.checkName("Bob"));
        assertTrue(node.accounts.operations().find("Ada").isCompletedExceptionally(), "refused at once");
    }

    void expectRecovery(final Answer login)
    {
        Await.until(60, () -> "the outage ends", () -> node.sweep().counters.value("accounts_away") == 0);
        expect(NONE, world.token(login));
        assertTrue(node.warnings.get(0).startsWith("M0520"), node.warnings::toString);
        assertEquals("the database of accounts is back", node.warnings.get(node.warnings.size() - 1));
    }

    Answer expect(final RefusalCode code, final Outbox.Encoding request)
    {
        final Answer answer = node.ask(request);
        assertEquals(code, answer.code(), node.warnings::toString);
        return answer;
    }

    private Map<RefusalCode, Long> codesOf(final int answers)
    {
        return Stream.generate(node::answer).limit(answers)
            .collect(Collectors.groupingBy(Answer::code, Collectors.counting()));
    }

    private void store(final Answer login, final long number, final Change change)
    {
        final Write write = new Write(login.accountId(), 1, number, 0, 0, false, List.of(change));
        assertTrue(world.store.write(write).join().isApplied());
    }

    private static void assertRevoked(final Answer login, final int epoch, final RefusalCode code, final Revoked sent)
    {
        assertEquals(new Revoked(sent.commandId(), login.accountId(), epoch, code), sent);
    }

    private static void assertRefused(final RefusalCode code, final CompletableFuture<?> operation)
    {
        assertEquals(code, AccountRefusal.of(assertThrows(CompletionException.class, operation::join)).code());
    }
}

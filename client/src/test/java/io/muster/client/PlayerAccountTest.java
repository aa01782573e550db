package io.muster.client;

import io.muster.client.account.AccountDescription;
import io.muster.client.account.Credential;
import io.muster.client.account.PlayerAccount;
import io.muster.client.fake.FakeWorld;
import io.muster.client.state.Identity;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.EndTokenDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PlayerAccountTest
{
    private final PlayerFixture fixture = new PlayerFixture();
    private final FakeWorld world = fixture.servers.world;
    private final PlayerAccount account = fixture.player.account();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldRepeatALoginUntilAWorldNodeAcceptsIt()
    {
        world.loginCode = RefusalCode.AUTH_BUSY;
        account.login(Credential.email("ada@example.com", "correct horse"));
        fixture.await(() -> world.logins.size() == 1);
        world.loginCode = RefusalCode.NONE;

        fixture.idle(2);

        assertEquals(List.of("welcome"), fixture.listener.calls);
        assertEquals(List.of(0, 1), world.logins.stream().map(FakeWorld.FakeCall::attempt).toList());
        assertEquals(world.logins.get(0).callId(), world.lastLogin().callId());
        assertEquals(FakeWorld.ACCOUNT_ID, account.id());
        assertEquals("Ada", account.name());
    }

    @ParameterizedTest
    @EnumSource(names = { "CREDENTIAL_WRONG", "ACCOUNTS_AWAY", "GUESSES_TOO_MANY" })
    void shouldEndAFirstLoginWithItsRefusal(final RefusalCode code)
    {
        world.loginCode = code;
        account.login(Credential.name("Ada", "correct horse"));

        awaitClosed(code);

        assertEquals(99, account.refusal().orElseThrow().untilMs());
        assertFalse(account.resume());
    }

    @Test
    void shouldGiveUpAFirstLoginWithoutAReply()
    {
        world.loginCode = null;
        account.login(Credential.jwt("x".repeat(8_192)));

        fixture.idle(40);

        assertEquals(List.of("closed CALL_TIMED_OUT"), fixture.listener.calls);
    }

    @Test
    void shouldLogInByTokenAfterTheGraceTimeAndOutlastAnOutage()
    {
        fixture.loginToAccount();
        assertTrue(account.isCreated());
        world.loginCode = RefusalCode.ACCOUNTS_AWAY;

        passGraceTime();
        fixture.await(() -> world.logins.size() == 2);
        world.loginCode = RefusalCode.NONE;
        fixture.idle(2);

        assertEquals(CredentialKind.TOKEN, world.lastLogin().loginKind());
        assertEquals(
            List.of("welcome", "disconnected NONE", "replaced USER_UNKNOWN", "welcome"), fixture.listener.calls);
    }

    @Test
    void shouldStayOutIfTheTokenWasRevokedInTheMeantime()
    {
        fixture.loginToAccount();
        world.loginCode = RefusalCode.TOKEN_EXPIRED;

        passGraceTime();
        awaitClosed(RefusalCode.TOKEN_EXPIRED);

        assertFalse(account.resume());
        assertEquals("", fixture.client.identity(fixture.player).token());
    }

    @Test
    void shouldForgetTheTokenAtALogoutThatNoNodeConfirms()
    {
        fixture.loginToAccount();

        fixture.player.logout();
        assertEquals("", fixture.client.identity(fixture.player).token());
        fixture.player.close();

        assertFalse(account.resume());
        assertEquals("", fixture.client.identity(fixture.player).key());
    }

    @Test
    void shouldEndItsTokenBeforeALogout()
    {
        fixture.loginToAccount();

        fixture.player.logout();
        awaitClosed(RefusalCode.LOGGED_OUT);

        assertEquals(List.of(3), world.calls.stream().map((call) ->
            new EndTokenDecoder().wrapAndApplyHeader(call.frame(), 0, new MessageHeaderDecoder()).tokenLength())
            .toList());
    }

    @Test
    void shouldLearnTheReasonAndTheEndOfABan()
    {
        fixture.loginToAccount();
        world.loginCode = RefusalCode.ACCOUNT_BANNED;

        fixture.servers.close(fixture.servers.user(), RefusalCode.ACCOUNT_BANNED);
        awaitClosed(RefusalCode.ACCOUNT_BANNED);

        assertEquals("cheating", account.refusal().orElseThrow().detail());
        assertEquals(99, account.refusal().orElseThrow().untilMs());
        assertTrue(fixture.listener.sentence.endsWith("cheating"));
    }

    @Test
    void shouldReportABanWhoseReasonCannotBeRead()
    {
        fixture.loginToAccount();
        world.loginCode = RefusalCode.ACCOUNTS_AWAY;

        fixture.servers.close(fixture.servers.user(), RefusalCode.ACCOUNT_BANNED);

        awaitClosed(RefusalCode.ACCOUNT_BANNED);
    }

    @Test
    void shouldTakeTheClosingAsTheReplyToLogOutEverywhere()
    {
        fixture.loginToAccount();
        final CompletableFuture<Void> done = account.logOutEverywhere();
        final CompletableFuture<AccountDescription> other = account.describe();
        fixture.call(2);

        fixture.servers.close(fixture.servers.user(), RefusalCode.ACCOUNT_LOGGED_OUT);

        assertNull(fixture.resultOf(done));
        assertEquals(RefusalCode.ACCOUNT_LOGGED_OUT, fixture.refusalOf(other).code());
        assertFalse(account.resume());
        assertEquals(1, world.logins.size());
    }

    @Test
    void shouldResumeTheAccountOfAStoredIdentity()
    {
        fixture.loginToAccount();
        final Identity identity = fixture.client.identity(fixture.player);
        fixture.player.close();
        fixture.servers.users.clear();

        final Player restarted = fixture.client.player(Identity.parse(identity.text()), fixture.listener);
        assertTrue(restarted.account().resume());
        fixture.await(() -> restarted.state() == PlayerState.ATTACHED);

        assertEquals(identity, Identity.parse(identity.text()));
        assertFalse(identity.toString().contains(identity.token()));
        assertEquals(CredentialKind.TOKEN, world.lastLogin().loginKind());
        assertEquals(FakeWorld.ACCOUNT_ID, restarted.account().id());
    }

    @Test
    void shouldBecomeAVisitorUnderAnotherName()
    {
        fixture.loginToAccount();
        fixture.player.close();

        fixture.login();

        assertEquals(0, account.id());
        assertEquals(2, fixture.servers.users.size());
    }

    private void passGraceTime()
    {
        fixture.servers.users.clear();
        fixture.first.cutAll();
    }

    private void awaitClosed(final RefusalCode code)
    {
        fixture.await(() -> fixture.player.state() == PlayerState.CLOSED);
        assertEquals("closed " + code, fixture.listener.calls.get(fixture.listener.calls.size() - 1));
    }
}

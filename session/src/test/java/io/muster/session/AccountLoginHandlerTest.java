package io.muster.session;

import io.muster.codecs.AccountAcceptedDecoder;
import io.muster.codecs.AuthenticateDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.CheckNameDecoder;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.DeleteAccountEncoder;
import io.muster.codecs.LoginAccountEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlayerCallDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserEnterDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.session.ring.ConnectionIds;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.muster.session.ScriptedWorld.ACCOUNT_ID;
import static io.muster.session.ScriptedWorld.loginAccount;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Logins that involve a world node: those to accounts, and those of visitors. */
class AccountLoginHandlerTest
{
    private static final String PASSWORD = "correct horse";

    private final SessionFixture fixture = new SessionFixture("session.heartbeat", "60s");
    private final ScriptedWorld world = new ScriptedWorld(fixture);
    private final RawPlayer player = fixture.connect();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldEnterTheAccountThatAWorldNodeHasAuthenticated()
    {
        world.slots(41);
        player.sendMessage(loginAccount(1, 0, "  Ada ", PASSWORD));
        final AuthenticateDecoder question = world.awaitAuthenticate();
        assertEquals("Ada", question.name());
        assertEquals("ada@example.com", question.subject());
        assertEquals(PASSWORD.length(), question.secretLength());
        assertEquals(0x7F00_0001L, question.networkLow());

        world.authenticated(question.connectionId(), 1, RefusalCode.NONE);
        final UserEnterDecoder enter = fixture.awaitUserEnter();
        world.entered(enter.connectionId(), 500);

        assertEquals(List.of(ACCOUNT_ID, 0L, 11L), List.of(enter.accountId(), enter.userId(), enter.nameKeyHigh()));
        assertEquals(ScriptedWorld.KEY_EPOCH, enter.keyEpoch());
        assertEquals("Ada", enter.name());
        final byte[] accepted = fixture.expectMessage(player, AccountAcceptedDecoder.TEMPLATE_ID).bytes();
        assertTrue(new String(accepted, StandardCharsets.ISO_8859_1).endsWith(ScriptedWorld.TOKEN));
        assertEquals(500, fixture.expectMessage(player, WelcomeDecoder.TEMPLATE_ID).welcome().userId());
    }

    @Test
    void shouldLetADeletionPassOnlyShortlyAfterACredential()
    {
        world.slots(41);
        world.logIn(player, 500);
        player.sendMessage(deleteAccount());
        assertEquals(5, new PlayerCallDecoder().wrapAndApplyHeader(
            world.expect(PlayerCallDecoder.TEMPLATE_ID).buffer(), 0, new MessageHeaderDecoder()).credentialId());

        fixture.advance(TimeUnit.NANOSECONDS.toMillis(AccountGuard.CONFIRMED_NS));
        player.sendMessage(deleteAccount());

        world.expectCallRefused(player, 2, RefusalCode.CREDENTIAL_REQUIRED);
    }

    @Test
    void shouldNotTakeTheReplyToATokenForThatToAPassword()
    {
        world.slots(41);
        final byte[] token = loginAccount(1, 0, "", "");
        token[MessageHeaderEncoder.ENCODED_LENGTH + LoginAccountEncoder.kindEncodingOffset()] =
            (byte)CredentialKind.TOKEN.value();
        player.sendMessage(token);
        world.awaitAuthenticate();

        world.logIn(player, 500);
        player.sendMessage(deleteAccount());

        world.expectCallRefused(player, 2, RefusalCode.CREDENTIAL_REQUIRED);
    }

    @Test
    void shouldLetNoDeletionPassAfterAStaleCredential()
    {
        world.slots(41);
        world.isStale = true;

        world.logIn(player, 500);
        player.sendMessage(deleteAccount());

        world.expectCallRefused(player, 2, RefusalCode.CREDENTIAL_REQUIRED);
    }

    private static byte[] deleteAccount()
    {
        final byte[] call = new byte[MessageHeaderEncoder.ENCODED_LENGTH + DeleteAccountEncoder.BLOCK_LENGTH];
        new DeleteAccountEncoder().wrapAndApplyHeader(new UnsafeBuffer(call), 0, new MessageHeaderEncoder()).callId(2);
        return call;
    }

    @Test
    void shouldSendEachAttemptToAnotherNodeAndEnterOnce()
    {
        world.slots(41, 42);
        player.sendMessage(loginAccount(1, 0, "", PASSWORD)).sendMessage(loginAccount(1, 1, "", PASSWORD));
        final int firstNodeId = fixture.packet().nodeId();
        fixture.await(() -> !fixture.backend.packets.isEmpty());
        assertNotEquals(firstNodeId, fixture.backend.packets.peek().nodeId());
        final long connectionId = world.awaitAuthenticate().connectionId();

        world.authenticated(connectionId, 1, RefusalCode.NONE);
        world.authenticated(connectionId, 1, RefusalCode.NONE);
        world.authenticated(connectionId, 1, RefusalCode.AUTH_BUSY);
        player.sendMessage(loginAccount(1, 2, "", PASSWORD)).sendMessage(loginAccount(2, 0, "", PASSWORD));

        fixture.expectMessage(player, AccountAcceptedDecoder.TEMPLATE_ID);
        world.expectCallRefused(player, 2, RefusalCode.ALREADY_LOGGED_IN);
        assertEquals(1, fixture.backend.commands.size());
    }

    @Test
    void shouldDropTheReplyToAnEarlierCallOrToAnotherProcess()
    {
        world.slots(41);
        player.sendMessage(loginAccount(2, 0, "", PASSWORD));
        final long connectionId = world.awaitAuthenticate().connectionId();

        world.authenticated(connectionId, 1, RefusalCode.NONE);
        world.authenticated(ConnectionIds.of(1, 0, 0), 2, RefusalCode.NONE);

        assertEquals(0, fixture.backend.commands.size());
    }

    @Test
    void shouldPassOnTheReasonAndTheEndOfABan()
    {
        world.slots(41);
        player.sendMessage(loginAccount(1, 0, "", PASSWORD));
        world.authenticated(world.awaitAuthenticate().connectionId(), 1, RefusalCode.ACCOUNT_BANNED);

        final CallRefusedDecoder refused = world.expectCallRefused(player, 1, RefusalCode.ACCOUNT_BANNED);

        assertEquals(99, refused.untilMs());
        assertEquals("cheating", refused.detail());
    }

    @Test
    void shouldRefuseABadNameOnlyForANewAccount()
    {
        world.slots(41);
        player.sendMessage(loginAccount(1, 0, "Ada!", PASSWORD));
        final AuthenticateDecoder asked = world.awaitAuthenticate();
        assertEquals(BooleanType.FALSE, asked.mayCreate());
        world.authenticated(asked.connectionId(), 1, RefusalCode.CREDENTIAL_WRONG);
        world.expectCallRefused(player, 1, RefusalCode.NAME_SYMBOL);

        player.sendMessage(loginAccount(2, 0, "Ada!", PASSWORD));
        world.authenticated(world.awaitAuthenticate().connectionId(), 2, RefusalCode.NONE);

        assertNotEquals(0, fixture.awaitUserEnter().accountId());
    }

    @Test
    void shouldAskForTheAccountThatAnOperatorHasGivenAReservedName()
    {
        world.slots(41);
        player.sendMessage(withKind(loginAccount(1, 0, "admin", PASSWORD), CredentialKind.NAME.value()));

        final AuthenticateDecoder asked = world.awaitAuthenticate();
        assertEquals(List.of(BooleanType.FALSE, "admin"), List.of(asked.mayCreate(), asked.name()));
    }

    private static byte[] withKind(final byte[] login, final int kind)
    {
        login[MessageHeaderEncoder.ENCODED_LENGTH + LoginAccountEncoder.kindEncodingOffset()] = (byte)kind;
        return login;
    }

    @Test
    void shouldRefuseBadNamesAndCredentialsWithoutAWorldNode()
    {
        world.slots(41);
        player.sendMessage(withKind(loginAccount(1, 0, "a", PASSWORD), CredentialKind.NAME.value()));
        world.expectCallRefused(player, 1, RefusalCode.NAME_TOO_SHORT);

        player.sendMessage(withKind(loginAccount(2, 0, "", PASSWORD), 77));

        world.expectCallRefused(player, 2, RefusalCode.CREDENTIAL_MALFORMED);
        assertEquals(0, fixture.backend.packets.size());
    }

    @Test
    void shouldTellAClusterWithoutAStoreFromOneWhoseWorldNodesAreDown()
    {
        player.sendMessage(loginAccount(1, 0, "", PASSWORD));
        assertEquals(0, world.expectCallRefused(player, 1, RefusalCode.NO_WORLD_NODE).untilMs());

        world.slots();
        player.sendMessage(loginAccount(2, 0, "", PASSWORD));

        assertNotEquals(0, world.expectCallRefused(player, 2, RefusalCode.NO_WORLD_NODE).untilMs());
    }

    @Test
    void shouldExtendTheDeadlineOfTheConnectionOnce()
    {
        world.slots(41);
        player.sendMessage(loginAccount(1, 0, "", PASSWORD));
        world.awaitAuthenticate();
        fixture.advance(29_000);
        player.sendMessage(loginAccount(1, 1, "", PASSWORD));
        world.awaitAuthenticate();

        fixture.advance(2_000);

        fixture.expectClosing(player, RefusalCode.LOGIN_TOO_LATE);
    }

    @Test
    void shouldResumeAnAccountWithoutAWorldNode()
    {
        world.slots(41);
        final byte[] key = world.logIn(player, 500).key();
        world.slots();

        final RawPlayer again = fixture.connect().sendMessage(PlayerFrameEncoder.resume(0, key));
        final UserEnterDecoder enter = fixture.awaitUserEnter();
        world.entered(enter.connectionId(), 500);

        assertEquals(List.of(500L, 0L), List.of(enter.userId(), enter.accountId()));
        assertEquals(500, fixture.expectMessage(again, WelcomeDecoder.TEMPLATE_ID).welcome().userId());
    }

    @Test
    void shouldEnterAVisitorOnlyAfterItsNameIsFree()
    {
        world.slots(41);
        player.sendMessage(PlayerFrameEncoder.login(5, "Ada"));
        final CheckNameDecoder taken = world.awaitCheckName();
        world.nameChecked(taken, RefusalCode.NAME_TAKEN);
        fixture.expectRefused(player, RefusalCode.NAME_TAKEN);

        player.sendMessage(PlayerFrameEncoder.login(5, "Bob"));
        final CheckNameDecoder free = world.awaitCheckName();
        world.nameChecked(taken, RefusalCode.NONE);
        assertEquals(0, fixture.backend.commands.size(), "the reply for another name does not count");
        world.nameChecked(free, RefusalCode.NONE);

        assertEquals("Bob", fixture.awaitUserEnter().name());
    }

    @Test
    void shouldRepeatTheCheckOfANameOnTheNextNodeUntilNoneIsLeft()
    {
        world.slots(41, 42);
        player.sendMessage(PlayerFrameEncoder.login(5, "Ada"));
        final int silentNodeId = fixture.packet().nodeId();

        fixture.advance(1_100);
        assertNotEquals(silentNodeId, fixture.packet().nodeId());
        world.slots();
        fixture.advance(20);

        assertEquals(0, fixture.awaitUserEnter().accountId());
    }

    @Test
    void shouldForgetTheSlotsThatTheMastersDoNotConfirm()
    {
        world.slots(41);
        fixture.backend.enqueue((listener) -> listener.onRegistered(1_000));
        fixture.step();
        player.sendMessage(PlayerFrameEncoder.login(5, "Ada"));
        world.awaitCheckName();

        fixture.advance(2_100);

        assertEquals("Ada", fixture.awaitUserEnter().name());
    }
}

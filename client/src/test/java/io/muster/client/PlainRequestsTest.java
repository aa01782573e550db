package io.muster.client;

import io.muster.codecs.CallRefusedEncoder;
import io.muster.codecs.ChatStoredEncoder;
import io.muster.codecs.DeleteDocumentDecoder;
import io.muster.codecs.DocumentWrittenEncoder;
import io.muster.codecs.MarkChatReadDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResyncEncoder;
import io.muster.codecs.StatusSetEncoder;
import io.muster.codecs.player.Messages;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PlainRequestsTest
{
    private final PlayerFixture fixture = new PlayerFixture();
    private final Player player = fixture.player;

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldRepeatACallAfterATemporaryRefusal()
    {
        fixture.loginToAccount();
        final CompletableFuture<Messages.ChatStored> reply = player.request(new Messages.MarkChatRead());
        final long callId = nextMark().callId();

        fixture.send((buffer, header) -> new CallRefusedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .callId(callId).code(RefusalCode.MASTER_UNAVAILABLE).detail("").limit());
        fixture.idle(1);
        assertEquals(1, nextMark().attempt());
        fixture.send((buffer, header) ->
            new ChatStoredEncoder().wrapAndApplyHeader(buffer, 0, header).callId(callId).number(7).limit());

        assertEquals(7, fixture.resultOf(reply).number());
    }

    @Test
    void shouldNotUseTheWriteIdOfAFacet()
    {
        fixture.loginToAccount();
        player.store().delete("saves", "first", 1);
        player.request(new Messages.DeleteDocument().collection("saves").name("second"));
        final DeleteDocumentDecoder first = nextDeletion();

        fixture.send((buffer, header) ->
            new DocumentWrittenEncoder().wrapAndApplyHeader(buffer, 0, header).callId(first.callId()).limit());

        assertNotEquals(first.writer(), nextDeletion().writer());
    }

    @Test
    void shouldAcceptAReplyOfTheMasterThatHasNoHandler()
    {
        fixture.login();
        final CompletableFuture<Messages.StatusSet> reply = player.request(new Messages.SetStatus());

        fixture.send((buffer, header) ->
            new StatusSetEncoder().wrapAndApplyHeader(buffer, 0, header).requestSeq(1).eventSeq(9).limit());

        assertEquals(1, fixture.resultOf(reply).requestSeq());
        assertEquals(9, player.eventSeq());
    }

    @Test
    void shouldFailARequestWhoseReplyCannotArrive()
    {
        fixture.login();
        final CompletableFuture<?> dropped = player.request(new Messages.CreateParty());
        final CompletableFuture<?> closed = player.request(new Messages.CreateParty());

        fixture.send((buffer, header) ->
            new ResyncEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(9).requestSeq(1).limit());
        assertTrue(fixture.refusalOf(dropped).isOutcomeUnknown());
        player.close();

        assertEquals(RefusalCode.NOT_LOGGED_IN, fixture.refusalOf(closed).code());
    }

    @Test
    void shouldRefuseAMessageThatTheSessionNodeDoesNotKnow()
    {
        fixture.login();
        player.pending().onWelcome(0, true, 5);

        assertEquals(
            RefusalCode.TEMPLATE_UNKNOWN, fixture.refusalOf(player.request(new Messages.VerifyEmail())).code());
    }

    @Test
    void shouldNameAValueBeyondItsLimit()
    {
        fixture.login();

        assertEquals("name is limited to 32, not 34", assertThrows(IllegalArgumentException.class,
            () -> player.request(new Messages.FindProfile().name("ä".repeat(17)))).getMessage());
    }

    private MarkChatReadDecoder nextMark()
    {
        return fixture.received(MarkChatReadDecoder.TEMPLATE_ID, new MarkChatReadDecoder()::wrapAndApplyHeader);
    }

    private DeleteDocumentDecoder nextDeletion()
    {
        return fixture.received(DeleteDocumentDecoder.TEMPLATE_ID, new DeleteDocumentDecoder()::wrapAndApplyHeader);
    }
}

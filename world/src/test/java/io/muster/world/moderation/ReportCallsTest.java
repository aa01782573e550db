package io.muster.world.moderation;

import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.ChatKind;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MessageReportedDecoder;
import io.muster.codecs.PlayerReplyDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportMessageDecoder;
import io.muster.codecs.ReportMessageEncoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.world.ChatChannels;
import io.muster.world.chat.Chat;
import io.muster.world.chat.ChatEntry;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;
import io.muster.world.link.SentMessages;
import io.muster.world.store.MemoryStore;
import io.muster.world.stream.EventPublisher;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ReportCallsTest
{
    private static final long ADA = 7;
    private static final long BOB = 8;
    private static final long LOBBY = ChatChannels.parse("lobby");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MemoryStore store = new MemoryStore(() -> 1);
    private final Outbox outbox = new Outbox(() -> {});
    private final Chat chat = new Chat(store, outbox, () -> 0);
    private final ReportQueue queue = new ReportQueue(store, EventPublisher.OFF);
    private final ReportCalls calls = new ReportCalls(queue, chat, outbox);

    @Test
    void shouldAcceptAPrivateMessageOnlyFromItsRecipient()
    {
        final long inbox = ChatChannels.of(ChatKind.INBOX, ADA);
        post(inbox, 1);

        assertEquals(RefusalCode.CHAT_MESSAGE_UNKNOWN, report(BOB, inbox, 1));
        assertEquals(RefusalCode.ACCOUNT_REQUIRED, report(0, inbox, 1));
        assertEquals(RefusalCode.CHAT_MESSAGE_UNKNOWN, report(ADA, inbox, 2));
        assertEquals(RefusalCode.CHAT_MESSAGE_UNKNOWN, report(ADA, -1, 1));
        assertEquals(RefusalCode.NONE, report(ADA, inbox, 1));

        assertEquals(List.of("text 1"), queue.list(0, 10, true).join().findValuesAsText("text"));
    }

    @Test
    void shouldLimitTheReportsOfAnAccountInAnHourButNotTheirRepeats()
    {
        final int last = ReportCalls.PER_HOUR_MAX + 1;
        IntStream.rangeClosed(1, last).forEach((number) -> post(LOBBY, number));
        IntStream.range(1, last).forEach((number) -> assertEquals(RefusalCode.NONE, report(ADA, LOBBY, number)));

        assertEquals(RefusalCode.REPORTS_TOO_MANY, report(ADA, LOBBY, last));
        assertEquals(RefusalCode.NONE, report(ADA, LOBBY, 1));
        assertEquals(RefusalCode.NONE, report(BOB, LOBBY, last));
        calls.onTime(TimeUnit.HOURS.toNanos(1));

        assertEquals(RefusalCode.NONE, report(ADA, LOBBY, last));
    }

    @Test
    void shouldLimitTheReportersOfAnHour()
    {
        post(LOBBY, 1);
        IntStream.rangeClosed(1, ReportCalls.REPORTERS_MAX).forEach((accountId) -> report(accountId, LOBBY, 2));

        assertEquals(RefusalCode.REPORTS_TOO_MANY, report(ReportCalls.REPORTERS_MAX + 1, LOBBY, 1));
        assertEquals(RefusalCode.NONE, report(ADA, LOBBY, 1));
    }

    @Test
    void shouldKeepReportsAndHistoryAfterTheErasureOfTheAuthor()
    {
        post(LOBBY, 1);
        post(LOBBY, 2);
        report(ADA, LOBBY, 1);
        store.erase(BOB).join();

        assertEquals(RefusalCode.NONE, report(ADA, LOBBY, 2));
        assertEquals(2, queue.list(0, 10, true).join().path("items").size());
    }

    @Test
    void shouldAcceptTheReportOfAMutedPlayer()
    {
        post(LOBBY, 1);

        assertEquals(
            RefusalCode.NONE, report(new Caller(3, 1, 1, ADA, 0, 0, 0, 0, 0, Long.MAX_VALUE, 0, 0), LOBBY, 1));
    }

    private void post(final long channelId, final int id)
    {
        chat.post(channelId, id, new ChatEntry(ChatEntryKind.TEXT, BOB, 1, 0, "text " + id)).join();
    }

    private RefusalCode report(final long accountId, final long channelId, final long number)
    {
        return report(new Caller(3, 1, 1, accountId, 0, 0, 0), channelId, number);
    }

    private RefusalCode report(final Caller caller, final long channelId, final long number)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        new ReportMessageEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .channelId(channelId).number(number).reason("rude");
        calls.on(caller, new ReportMessageDecoder().wrapAndApplyHeader(buffer, 0, header));
        final DirectBuffer packet = SentMessages.of(outbox).get(0);
        final DirectBuffer reply = new UnsafeBuffer(0, 0);
        new PlayerReplyDecoder().wrapAndApplyHeader(packet, 0, header).wrapMessage(reply);
        return FrameSchema.templateId(reply, 0) == MessageReportedDecoder.TEMPLATE_ID ?
            RefusalCode.NONE : new CallRefusedDecoder().wrapAndApplyHeader(reply, 0, header).code();
    }
}

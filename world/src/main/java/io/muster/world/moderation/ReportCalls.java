package io.muster.world.moderation;

import io.muster.codecs.MessageReportedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportMessageDecoder;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.ChatChannels;
import io.muster.world.chat.Chat;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Handles the reports of players. The text of a report is read from the channel, so a player cannot forge it. */
public final class ReportCalls
{
    /** Messages that an account may report to this node in one hour. More are refused with REPORTS_TOO_MANY. */
    static final int PER_HOUR_MAX = 10;

    /** Accounts that may report to this node in one hour. More are refused with REPORTS_TOO_MANY. */
    static final int REPORTERS_MAX = 10_000;

    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final Map<Long, Set<Long>> idsByReporter = new HashMap<>();
    private final ReportQueue queue;
    private final Chat chat;
    private final Outbox outbox;
    private long nowNs;
    private long hourStartNs;

    public ReportCalls(final ReportQueue queue, final Chat chat, final Outbox outbox)
    {
        this.queue = queue;
        this.chat = chat;
        this.outbox = outbox;
    }

    public void onTime(final long newNowNs)
    {
        nowNs = newNowNs;
    }

    public void on(final Caller caller, final ReportMessageDecoder call)
    {
        final long channelId = call.channelId();
        final long number = call.number();
        final String reason = call.reason();
        final long id = TextHash.mix(TextHash.mix(TextHash.mix(caller.accountId()) + channelId) + number);
        final RefusalCode code = refusalOf(caller, channelId, id);
        if (code != RefusalCode.NONE)
        {
            outbox.refuse(caller, code);
            return;
        }

        chat.message(channelId, number)
            .thenCompose((message) -> queue.add(id, new Report(caller.accountId(), message.entry().accountId(),
                message.entry().userId(), ChatChannels.text(channelId), number, message.entry().text(), reason,
                Report.OPEN)))
            .whenComplete((reportId, error) -> reply(caller, reportId, error));
    }

    private RefusalCode refusalOf(final Caller caller, final long channelId, final long id)
    {
        if (caller.accountId() == 0)
        {
            return RefusalCode.ACCOUNT_REQUIRED;
        }
        if (!ChatChannels.isChannel(channelId) || !mayReport(caller, channelId))
        {
            return RefusalCode.CHAT_MESSAGE_UNKNOWN;
        }

        return admit(caller.accountId(), id) ? RefusalCode.NONE : RefusalCode.REPORTS_TOO_MANY;
    }

    /**
     * A player may have left the guild, party or game because of the message, so no membership is required. The reply
     * reveals no text. Only the recipient shows a private message to the moderators.
     */
    private static boolean mayReport(final Caller caller, final long channelId)
    {
        return switch (ChatChannels.kindOf(channelId))
        {
            case NAMED, GUILD, PARTY, INSTANCE -> true;
            case INBOX -> ChatChannels.keyOf(channelId) == caller.accountId();
            default -> false;
        };
    }

    /** A repeated call is always admitted. */
    private boolean admit(final long accountId, final long id)
    {
        if (idsByReporter.isEmpty() || nowNs - hourStartNs >= HOUR_NS)
        {
            idsByReporter.clear();
            hourStartNs = nowNs;
        }

        if (idsByReporter.size() == REPORTERS_MAX && !idsByReporter.containsKey(accountId))
        {
            return false;
        }
        final Set<Long> ids = idsByReporter.computeIfAbsent(accountId, (reporter) -> new HashSet<>());
        return ids.contains(id) || ids.size() < PER_HOUR_MAX && ids.add(id);
    }

    private void reply(final Caller caller, final Long reportId, final Throwable error)
    {
        if (error != null)
        {
            outbox.refuse(caller, ReadRefusal.codeOf(error, RefusalCode.STORE_AWAY));
        }
        else
        {
            outbox.reply(caller, (buffer, header) -> new MessageReportedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .callId(caller.callId()).reportId(reportId).limit());
        }
    }
}

package io.muster.master.engine.model;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The messages that a user has not received, in the model. */
final class PlainMailbox
{
    private static final int RECORDS_MAX = 64;
    private static final int RECORD_BYTES = 64;
    private static final int REFUSED_BYTES = 36;

    private record Message(long eventSeq, long requestSeq, boolean isTopic, int records, String text)
    {
    }

    private final PlainUser user;
    private final List<Message> messages = new ArrayList<>();
    private Message resync;
    private boolean acknowledges;

    PlainMailbox(final PlainUser user)
    {
        this.user = user;
    }

    void granted(final long requestSeq, final String seat)
    {
        deliver(requestSeq, false, 1, "SeatGranted " + user.id + " # " + seat);
    }

    /** @param requestSeq the request, or 0: a later loss of a seat then replaces this message. */
    void closed(final long requestSeq, final long instanceId, final String reason)
    {
        deliver(requestSeq, requestSeq == 0, 1, "SeatClosed " + user.id + " # in " + instanceId + " " + reason);
    }

    void refused(final long requestSeq, final String code)
    {
        final int bytes = REFUSED_BYTES + RefusalSentences.of(RefusalCode.valueOf(code)).length();
        deliver(requestSeq, false, (bytes + RECORD_BYTES - 1) / RECORD_BYTES, "Refused " + user.id + " # " + code);
    }

    private void deliver(final long requestSeq, final boolean isTopic, final int records, final String text)
    {
        final Message message = new Message(++user.eventSeq, requestSeq, isTopic, records,
            text.replace("#", "request " + requestSeq + " event " + user.eventSeq));
        messages.removeIf((it) -> isTopic && it.isTopic);
        user.send(message.text);
        if (!hasRoomFor(records))
        {
            messages.removeIf(Message::isTopic);
            if (!hasRoomFor(records))
            {
                messages.clear();
            }
            resync = new Message(++user.eventSeq, 0, false, 0,
                "Resync " + user.id + " event " + user.eventSeq + " up to request " + user.requestSeq);
            user.send(resync.text);
        }
        messages.add(message);
    }

    private boolean hasRoomFor(final int records)
    {
        return messages.stream().mapToInt(Message::records).sum() + records <= RECORDS_MAX;
    }

    void acknowledge(final long eventSeq)
    {
        messages.removeIf((it) -> it.eventSeq <= eventSeq);
        resync = resync != null && resync.eventSeq <= eventSeq ? null : resync;
    }

    /** Handles an EventAck of the player. */
    void onAck(final long eventSeq)
    {
        acknowledges |= eventSeq > 0;
        acknowledge(eventSeq);
    }

    /** Limits the requests without a reply of a player that never acknowledges. */
    void acknowledgeByRequest(final int unansweredMax)
    {
        final List<Message> replies = messages.stream().filter((it) -> it.requestSeq != 0).toList();
        if (!acknowledges && replies.size() >= unansweredMax)
        {
            acknowledge(replies.get(replies.size() - unansweredMax).eventSeq);
        }
    }

    /** Returns the messages that the user has not received, in their original order. */
    List<String> missed()
    {
        final List<Message> missed = new ArrayList<>(messages);
        if (resync != null)
        {
            missed.add(resync);
        }
        missed.sort(Comparator.comparingLong(Message::eventSeq));
        return missed.stream().map(Message::text).toList();
    }

    /** Returns the reply to a request, if the user has not received it, or null. */
    String replyTo(final long requestSeq)
    {
        return messages.stream().filter((it) -> it.requestSeq == requestSeq && requestSeq != 0)
            .map(Message::text).findFirst().orElse(null);
    }
}

package io.muster.failover.simulation.model;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedEncoder;
import io.muster.codecs.ResyncEncoder;
import io.muster.codecs.SeatClosedEncoder;
import io.muster.codecs.SeatGrantedEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.UserMessageEncoder;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.failover.simulation.event.EventFields;
import io.muster.failover.simulation.runtime.InvariantViolation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** The messages that a user has not acknowledged. */
final class ModelMailbox
{
    private static final int RECORDS_MAX = 64;
    /** Records that a user may have while more than half of the records of all users are taken. */
    private static final int RECORDS_GUARANTEED = 4;
    private static final int RECORD_BYTES = 64;
    private static final int NO_TOPIC = 0;
    private static final int SEAT_LOST_TOPIC = 1;
    private static final int TRANSFER_LOST_TOPIC = 10;
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;

    /** @param topic a later message of the same topic replaces this message; {@link #NO_TOPIC} for most messages. */
    record StoredMessage(EventFields event, long eventSeq, long requestSeq, int topic, int bytes)
    {
        boolean isTopic()
        {
            return topic != NO_TOPIC;
        }

        int records()
        {
            return (bytes + RECORD_BYTES - 1) / RECORD_BYTES;
        }
    }

    private final ModelUser user;
    private final MasterModel model;
    private final ModelEventSender events;
    private final List<StoredMessage> messages = new ArrayList<>();
    private StoredMessage resync;
    private boolean acknowledges;

    ModelMailbox(final ModelUser user, final MasterModel model)
    {
        this.user = user;
        this.model = model;
        events = model.events;
    }

    void granted(final long requestSeq)
    {
        model.foreign.catchUp();
        final ModelInstance instance = user.instance;
        predict(message(
            SeatGrantedEncoder.TEMPLATE_ID,
            requestSeq,
            HEADER_BYTES + FRAMES.blockLength(SeatGrantedEncoder.TEMPLATE_ID, model.featureLevel),
            instance.id, instance.type, user.seat, instance.seats.length));
    }

    /** @param requestSeq the request that caused it, or 0: then a later loss of a seat replaces this message. */
    void closed(final long requestSeq, final long instanceId, final SeatReason reason, final int textBytes)
    {
        predict(seatClosed(requestSeq, instanceId, reason, textBytes));
    }

    /** Predicts the end of a transfer without a seat, which does not replace the message about the old seat. */
    void transferLost(final long instanceId, final SeatReason reason)
    {
        final StoredMessage closed = seatClosed(0, instanceId, reason, 0);
        predict(new StoredMessage(closed.event, closed.eventSeq, 0, TRANSFER_LOST_TOPIC, closed.bytes));
    }

    private StoredMessage seatClosed(
        final long requestSeq, final long instanceId, final SeatReason reason, final int textBytes)
    {
        model.foreign.catchUp();
        return message(
            SeatClosedEncoder.TEMPLATE_ID,
            requestSeq,
            HEADER_BYTES + SeatClosedEncoder.BLOCK_LENGTH + MasterModel.dataBytes(textBytes),
            instanceId, reason.value());
    }

    /** @param textBytes length of the text that replaces the sentence of the code, or 0. */
    void refused(final long requestSeq, final RefusalCode code, final int textBytes)
    {
        model.foreign.catchUp();
        final int bytes = refusedBytes(code) + (textBytes == 0 ? 0 : textBytes - RefusalSentences.of(code).length());
        predict(message(RefusedEncoder.TEMPLATE_ID, requestSeq, bytes, code.value()));
    }

    /** Sends a refusal that is not stored. */
    static void refuseOnce(
        final ModelEventSender events, final ModelNode from, final long userId, final long requestSeq,
            final RefusalCode code)
    {
        events.send(from, EventFields.of(UserMessageEncoder.TEMPLATE_ID, userId, 0, requestSeq,
            RefusedEncoder.TEMPLATE_ID,
            code.value()), UserMessageEncoder.messageHeaderLength() + refusedBytes(code));
    }

    private static int refusedBytes(final RefusalCode code)
    {
        return HEADER_BYTES + RefusedEncoder.BLOCK_LENGTH + RefusedEncoder.sentenceHeaderLength() +
            RefusalSentences.of(code).length();
    }

    /** Creates a message with the user's next event number. */
    private StoredMessage message(final int template, final long requestSeq, final int bytes, final long... fields)
    {
        final long[] all = new long[4 + fields.length];
        all[0] = user.id;
        all[1] = ++user.eventSeq;
        all[2] = requestSeq;
        all[3] = template;
        System.arraycopy(fields, 0, all, 4, fields.length);
        final int topic = template == SeatClosedEncoder.TEMPLATE_ID && requestSeq == 0 ? SEAT_LOST_TOPIC : NO_TOPIC;

        return new StoredMessage(
            EventFields.of(UserMessageEncoder.TEMPLATE_ID, all), user.eventSeq, requestSeq, topic, bytes);
    }

    /** Returns the number of the next message that the model predicts. */
    long nextEventSeq()
    {
        model.foreign.catchUp();
        return user.eventSeq + 1;
    }

    private void predict(final StoredMessage message)
    {
        model.foreign.onPredicted();
        deliver(message);
    }

    /** Adds a message that the model does not predict. It must have the next number like any other message. */
    void addForeign(final StoredMessage message)
    {
        InvariantViolation.check(message.eventSeq == ++user.eventSeq, "EventsDeliveredOnceInOrder",
            message.event + " does not have the next number of its user");
        model.touched.add(user);
        deliver(message);
    }

    private void deliver(final StoredMessage message)
    {
        user.unanswered.remove(message.requestSeq);
        user.entry = user.entry != null && user.entry.requestSeq() == message.requestSeq ? null : user.entry;
        messages.removeIf((it) -> message.isTopic() && it.topic == message.topic);
        send(message);
        if (!hasRoomFor(message))
        {
            messages.removeIf(StoredMessage::isTopic);
            if (!hasRoomFor(message))
            {
                messages.clear();
            }
            resync = message(
                ResyncEncoder.TEMPLATE_ID, 0, HEADER_BYTES + ResyncEncoder.BLOCK_LENGTH, user.requestSeq);
            send(resync);
        }
        if (hasRoomFor(message))
        {
            messages.add(message);
        }
    }

    private boolean hasRoomFor(final StoredMessage message)
    {
        final int userRecords = records() + message.records();
        final int allRecords = model.mailboxRecords() + message.records();
        final int allRecordsMax = Math.max(model.settings.usersMax(), 1_024);
        return userRecords <= RECORDS_GUARANTEED ? allRecords <= allRecordsMax :
            userRecords <= RECORDS_MAX && allRecords <= allRecordsMax / 2;
    }

    int records()
    {
        return messages.stream().mapToInt(StoredMessage::records).sum();
    }

    private void send(final StoredMessage message)
    {
        if (user.session != null)
        {
            events.send(user.session, message.event, UserMessageEncoder.messageHeaderLength() + message.bytes);
        }
    }

    void acknowledge(final long eventSeq)
    {
        messages.removeIf((it) -> it.eventSeq <= eventSeq);
        resync = resync != null && resync.eventSeq <= eventSeq ? null : resync;
    }

    /** Applies an {@code EventAck} of the player. */
    void onAck(final long eventSeq)
    {
        acknowledges |= eventSeq > 0;
        acknowledge(eventSeq);
    }

    /** Acknowledges for a player that never does: it cannot have more unanswered requests than the maximum. */
    void acknowledgeByRequest(final int unansweredMax)
    {
        final List<StoredMessage> answers = messages.stream().filter((it) -> it.requestSeq != 0).toList();
        if (!acknowledges && answers.size() >= unansweredMax)
        {
            acknowledge(answers.get(answers.size() - unansweredMax).eventSeq);
        }
    }

    /** Sends the messages that the user has not received, in the order of their event numbers. */
    void sendMissed()
    {
        final List<StoredMessage> missed = new ArrayList<>(messages);
        if (resync != null)
        {
            missed.add(resync);
        }
        missed.sort(Comparator.comparingLong(StoredMessage::eventSeq));
        missed.forEach(this::send);
    }

    /** Sends the answer to a request again. @return false if the user has received it, or there is none yet. */
    boolean sendAnswer(final long requestSeq)
    {
        final StoredMessage answer = messages.stream()
            .filter((it) -> requestSeq > 0 && it.requestSeq == requestSeq).findFirst().orElse(null);
        if (answer != null)
        {
            send(answer);
        }
        return answer != null;
    }
}

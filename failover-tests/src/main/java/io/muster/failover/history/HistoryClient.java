package io.muster.failover.history;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserLeftDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.UserRefusedDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.codecs.UserUnseatedDecoder;
import io.muster.failover.history.record.History;
import io.muster.failover.history.record.Operation;
import io.muster.failover.history.record.OperationKind;
import io.muster.node.link.LinkListener;
import io.muster.node.link.MasterLink;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A client: a session node with one connection and one operation at a time, so that each reply has its own event batch,
 * with its log position. A client that abandons an operation continues under another client id; the operation stays
 * without a reply.
 */
final class HistoryClient implements LinkListener
{
    private final History history;
    private final OperationGenerator generator;
    private final ReplicaReader reader;
    private final HistorySettings settings;
    private final OperationEncoder encoder = new OperationEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UserEnteredDecoder userEntered = new UserEnteredDecoder();
    private final UserRefusedDecoder userRefused = new UserRefusedDecoder();
    private final UserLeftDecoder userLeft = new UserLeftDecoder();
    private final UserSeatedDecoder userSeated = new UserSeatedDecoder();
    private final UserUnseatedDecoder userUnseated = new UserUnseatedDecoder();
    private final UserMessageDecoder userMessage = new UserMessageDecoder();
    private final RefusedDecoder refused = new RefusedDecoder();
    /** Operations that were completed in this poll. */
    private final List<Operation> completed = new ArrayList<>();
    /** Users that the client has abandoned, with their instances or 0; the master still has them. */
    private final Map<Long, Long> abandonedUsers = new HashMap<>();
    private final long beginNs;
    private MasterLink link;
    private long client;
    private long user;
    private long instance;
    private long requestSeq;
    private long eventSeq;
    private Operation current;
    private boolean isAbandoning;
    private int events;
    private long nowNs;
    private long pausedUntilNs;
    private long timesLost;

    HistoryClient(
        final History history,
        final OperationGenerator generator,
        final ReplicaReader reader,
        final HistorySettings settings,
        final long beginNs)
    {
        this.history = history;
        this.generator = generator;
        this.reader = reader;
        this.settings = settings;
        this.beginNs = beginNs;
        client = generator.newClient();
    }

    void useLink(final MasterLink sessionLink)
    {
        link = sessionLink;
    }

    /** True if no reply is awaited. */
    boolean isIdle()
    {
        return current == null;
    }

    boolean isReady()
    {
        return link.isRegistered();
    }

    long timesLost()
    {
        return timesLost;
    }

    /** @param isStartingNew true if new operations may be started. */
    int poll(final long atNs, final boolean isStartingNew)
    {
        nowNs = atNs;
        events = 0;
        completed.clear();
        final long before = link.position();
        final int work = link.poll(nowNs);
        if (events > 1)
        {
            // The events may have come in one batch, which has only the position of the last.
            completed.forEach((it) -> it.afterPosition = before);
        }
        if (current != null && current.kind.isRead() && !reader.isWaiting(current))
        {
            finish();
        }
        if (current == null && isStartingNew && link.isRegistered() && nowNs - pausedUntilNs >= 0)
        {
            startOperation();
            return work + 1;
        }
        return work;
    }

    private void startOperation()
    {
        final OperationKind kind = generator.next(user != 0, instance != 0, !history.recent().isEmpty());
        final Operation operation = history.begin(client, kind, System.nanoTime());
        operation.user = user;
        switch (kind)
        {
            case ENTER -> operation.name = generator.name(nowNs - beginNs);
            case JOIN -> operation.instance = generator.oneOf(history.recent());
            case LEAVE -> operation.instance = instance != 0 ? instance : generator.oneOf(history.recent());
            case LOG_OUT -> operation.instance = instance;
            default ->
            {
                // No further parameter.
            }
        }
        current = operation;
        isAbandoning = !kind.isRead() && generator.isAbandoned();
        send();
    }

    private void send()
    {
        if (current.kind.isRead())
        {
            reader.query(current, link.position(), nowNs);
            return;
        }
        final boolean isRequest = current.kind != OperationKind.ENTER && current.kind != OperationKind.LOG_OUT;
        requestSeq += isRequest ? 1 : 0;
        if (!link.send(encoder.buffer, 0, encoder.command(current, requestSeq, eventSeq, settings.seatsMax)))
        {
            throw new IllegalStateException("the link rejects a command although none is in flight");
        }
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        events++;
        switch (templateId)
        {
            case UserEnteredDecoder.TEMPLATE_ID -> on(userEntered.wrapAndApplyHeader(buffer, offset, header));
            case UserRefusedDecoder.TEMPLATE_ID ->
                complete(userRefused.wrapAndApplyHeader(buffer, offset, header).code());
            case UserLeftDecoder.TEMPLATE_ID -> on(userLeft.wrapAndApplyHeader(buffer, offset, header));
            case UserSeatedDecoder.TEMPLATE_ID -> on(userSeated.wrapAndApplyHeader(buffer, offset, header));
            case UserUnseatedDecoder.TEMPLATE_ID -> on(userUnseated.wrapAndApplyHeader(buffer, offset, header));
            case UserMessageDecoder.TEMPLATE_ID -> on(userMessage.wrapAndApplyHeader(buffer, offset, header));
            default ->
            {
                // Events about other nodes.
            }
        }
    }

    private void on(final UserEnteredDecoder event)
    {
        current.user = isAbandoning ? 0 : event.userId();
        user = event.userId();
        requestSeq = event.requestSeq();
        eventSeq = event.eventSeq();
        complete(RefusalCode.NONE);
    }

    private void on(final UserLeftDecoder event)
    {
        if (event.userId() == user)
        {
            complete(RefusalCode.NONE);
            user = 0;
            instance = 0;
        }
    }

    private void on(final UserSeatedDecoder event)
    {
        if (!isAbandoning)
        {
            current.instance = event.instanceId();
            current.seat = event.seat();
            current.seatsMax = event.seatsMax();
            current.eventSeq = event.eventSeq();
        }
        // Instances of abandoned operations are not shared, so that the history explains every user in an instance.
        if (current.kind == OperationKind.CREATE && !isAbandoning)
        {
            history.onCreated(event.instanceId());
        }
        instance = event.instanceId();
        complete(RefusalCode.NONE);
    }

    private void on(final UserUnseatedDecoder event)
    {
        instance = event.userId() == user ? 0 : instance;
        if (event.reason() == SeatReason.LEFT)
        {
            current.eventSeq = isAbandoning ? 0 : event.eventSeq();
            complete(RefusalCode.NONE);
        }
        else
        {
            final Operation kick = history.takeKick(event.instanceId(), event.userId());
            kick.eventSeq = event.eventSeq();
            kick.complete(event.reason() == SeatReason.GAME_NODE_LOST ? RefusalCode.GAME_NODE_LOST : RefusalCode.NONE,
                link.position(), System.nanoTime());
            completed.add(kick);
        }
    }

    /** The session node's event has reported a seat before; a refusal is only in the message to the player. */
    private void on(final UserMessageDecoder event)
    {
        eventSeq = Math.max(eventSeq, event.eventSeq());
        final int message = event.limit() + UserMessageDecoder.messageHeaderLength();
        if (header.wrap(event.buffer(), message).templateId() == RefusedDecoder.TEMPLATE_ID)
        {
            refused.wrapAndApplyHeader(event.buffer(), message, header);
            current.eventSeq = isAbandoning ? 0 : refused.eventSeq();
            complete(refused.code());
        }
    }

    private void complete(final RefusalCode code)
    {
        if (!isAbandoning)
        {
            current.complete(code, link.position(), System.nanoTime());
            completed.add(current);
            history.onAcknowledged();
        }
        finish();
    }

    /** Ends the operation, whether it was completed or abandoned. */
    private void finish()
    {
        if (isAbandoning)
        {
            abandonUser();
        }
        current = null;
        isAbandoning = false;
        pausedUntilNs = nowNs + settings.restNs;
    }

    private void abandonUser()
    {
        if (user != 0)
        {
            abandonedUsers.put(user, instance);
        }
        client = generator.newClient();
        user = 0;
        instance = 0;
    }

    @Override
    public void onRegistered(final long leaseMs)
    {
    }

    /** The master declared this node down: its users are removed after the grace time, without an event. */
    @Override
    public void onDown(final RefusalCode code)
    {
        timesLost++;
        abandonUser();
        abandonedUsers.forEach((gone, from) ->
        {
            final Operation logOut = history.begin(client, OperationKind.LOG_OUT, nowNs);
            logOut.user = gone;
            logOut.instance = from;
        });
        abandonedUsers.clear();
        current = current != null && current.kind.isRead() ? current : null;
        isAbandoning = false;
    }
}

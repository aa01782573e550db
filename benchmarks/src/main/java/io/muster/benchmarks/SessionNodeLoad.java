package io.muster.benchmarks;

import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.UserEnterEncoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserLeaveEncoder;
import io.muster.codecs.UserLeftDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.UserRefusedDecoder;
import io.muster.codecs.UserRequestWriter;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.codecs.UserUnseatedDecoder;
import io.muster.node.link.LinkListener;
import io.muster.node.link.MasterLink;
import org.HdrHistogram.Histogram;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayQueue;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;

/**
 * Simulates a session node whose users play in groups of four: one creates an instance, three join it, and all leave
 * it. After some rounds all four log out and log in again. Of 100 commands of both nodes about 7 create, 22 join, 30
 * leave, 37 are the game node's and 4 log in or out.
 */
final class SessionNodeLoad implements LinkListener
{
    static final String GAME_TYPE = "benchmark";
    static final int SEATS = 4;

    /** A realistic number of users for one session node; each group of four shares an instance. */
    private static final int USERS = 20_000;
    private static final int ROUNDS_PER_VISIT = 16;
    /** The master refuses to start too many instances on a game node at the same time. */
    private static final int STARTING_MAX = 1_000;
    private static final int COMMAND_BYTES_MAX = 128;
    private static final int NO_USER = -1;

    /** The next request of a user. */
    private enum NextRequest
    {
        ENTER, CREATE, JOIN, LEAVE, LOG_OUT
    }

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[COMMAND_BYTES_MAX]);
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final UserEnterEncoder userEnter = new UserEnterEncoder();
    private final UserRequestWriter requests = new UserRequestWriter();
    private final UserLeaveEncoder userLeave = new UserLeaveEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UserEnteredDecoder userEntered = new UserEnteredDecoder();
    private final UserSeatedDecoder userSeated = new UserSeatedDecoder();
    private final UserUnseatedDecoder userUnseated = new UserUnseatedDecoder();
    private final UserLeftDecoder userLeft = new UserLeftDecoder();
    private final UserMessageDecoder userMessage = new UserMessageDecoder();

    private final byte[] gameType = GameTypes.bytesOf(GAME_TYPE);
    private final SendSchedule schedule = new SendSchedule();
    private final Histogram roundTripNs;
    private final int window;
    private final IntArrayQueue ready = new IntArrayQueue(NO_USER);
    private final Long2LongHashMap userById = new Long2LongHashMap(NO_USER);
    private final NextRequest[] nextRequests = new NextRequest[USERS];
    private final byte[][] names = new byte[USERS][];
    private final long[] userIds = new long[USERS];
    private final long[] requestSeqs = new long[USERS];
    private final long[] eventSeqs = new long[USERS];
    private final long[] dueNs = new long[USERS];
    private final long[] instanceIds = new long[USERS / SEATS];
    private final int[] arrived = new int[USERS / SEATS];
    private final int[] rounds = new int[USERS / SEATS];
    private MasterLink link;
    private int inFlight;
    /** Instances that were requested and do not run yet. */
    private int starting;
    private long replies;
    private long refused;

    /** @param window maximum number of commands without a reply. */
    SessionNodeLoad(final int window, final Histogram roundTripNs)
    {
        this.window = window;
        this.roundTripNs = roundTripNs;
        for (int user = 0; user < USERS; user++)
        {
            names[user] = ("bench-" + user).getBytes(StandardCharsets.US_ASCII);
            enqueue(user, NextRequest.ENTER);
        }
    }

    void sendBy(final MasterLink sessionLink)
    {
        link = sessionLink;
    }

    void pace(final int perSecond, final long nowNs)
    {
        schedule.start(perSecond, nowNs);
    }

    long replies()
    {
        return replies;
    }

    long refused()
    {
        return refused;
    }

    /** Returns the number of commands without a reply. */
    int unanswered()
    {
        return inFlight;
    }

    /** Sends the users' next requests, as far as the window and the rate allow. */
    int send(final long nowNs)
    {
        int sent = 0;
        int postponed = 0;
        while (inFlight < window && postponed < ready.size() && schedule.isDue(nowNs))
        {
            final int user = ready.peekInt();
            if (nextRequests[user] == NextRequest.CREATE && starting == STARTING_MAX)
            {
                ready.addInt(ready.pollInt());
                postponed++;
                continue;
            }
            if (!link.send(command, 0, encode(user)))
            {
                break;
            }
            ready.removeInt();
            starting += nextRequests[user] == NextRequest.CREATE ? 1 : 0;
            dueNs[user] = schedule.dueNs(nowNs);
            schedule.advance();
            inFlight++;
            sent++;
        }
        return sent;
    }

    private int encode(final int user)
    {
        return switch (nextRequests[user])
        {
            case ENTER -> MessageHeaderEncoder.ENCODED_LENGTH + userEnter.wrapAndApplyHeader(command, 0, headerEncoder)
                .connectionId(user + 1)
                .clientId(user + 1)
                .accountId(0).keyEpoch(0).places(0)
                .userId(0)
                .eventSeq(0)
                .nameKeyHigh(0)
                .nameKeyLow(0)
                .clusterId(0)
                .keyGeneration(0)
                .putName(names[user], 0, names[user].length)
                .encodedLength();
            case CREATE -> request(user).create(gameType, SEATS);
            case JOIN -> request(user).join(instanceIds[user / SEATS]);
            case LEAVE -> request(user).leave(instanceIds[user / SEATS]);
            case LOG_OUT -> MessageHeaderEncoder.ENCODED_LENGTH + userLeave.wrapAndApplyHeader(command, 0,
                headerEncoder)
                .userId(userIds[user])
                .connectionId(user + 1)
                .encodedLength();
        };
    }

    private UserRequestWriter request(final int user)
    {
        return requests.begin(command, userIds[user], requestSeqs[user] + 1, eventSeqs[user]);
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        switch (templateId)
        {
            case UserEnteredDecoder.TEMPLATE_ID -> on(userEntered.wrapAndApplyHeader(buffer, offset, header));
            case UserSeatedDecoder.TEMPLATE_ID -> on(userSeated.wrapAndApplyHeader(buffer, offset, header));
            case UserUnseatedDecoder.TEMPLATE_ID -> on(userUnseated.wrapAndApplyHeader(buffer, offset, header));
            case UserLeftDecoder.TEMPLATE_ID -> on(userLeft.wrapAndApplyHeader(buffer, offset, header));
            case UserMessageDecoder.TEMPLATE_ID -> on(userMessage.wrapAndApplyHeader(buffer, offset, header));
            case UserRefusedDecoder.TEMPLATE_ID -> refused++;
            default ->
            {
                // The start of the game node.
            }
        }
    }

    private void on(final UserEnteredDecoder event)
    {
        final int user = (int)event.connectionId() - 1;
        userIds[user] = event.userId();
        requestSeqs[user] = event.requestSeq();
        eventSeqs[user] = event.eventSeq();
        userById.put(event.userId(), user);
        onDirectReply(user);
        if (completesGroup(user))
        {
            enqueue(user / SEATS * SEATS, NextRequest.CREATE);
        }
    }

    /** Counts refusals only: changes of seats arrive before as events for the session node. */
    private void on(final UserMessageDecoder event)
    {
        final int message = event.limit() + UserMessageDecoder.messageHeaderLength();
        refused += header.wrap(event.buffer(), message).templateId() == RefusedDecoder.TEMPLATE_ID ? 1 : 0;
    }

    private void on(final UserSeatedDecoder event)
    {
        final int user = userOf(event.userId());
        requestSeqs[user] = event.requestSeq();
        eventSeqs[user] = event.eventSeq();
        onReply();
        if (nextRequests[user] == NextRequest.CREATE)
        {
            starting--;
            instanceIds[user / SEATS] = event.instanceId();
            for (int other = user + 1; other < user + SEATS; other++)
            {
                enqueue(other, NextRequest.JOIN);
            }
        }
        if (completesGroup(user))
        {
            enqueueGroup(user, NextRequest.LEAVE);
        }
    }

    private void on(final UserUnseatedDecoder event)
    {
        final int user = userOf(event.userId());
        requestSeqs[user] = event.requestSeq();
        eventSeqs[user] = event.eventSeq();
        onDirectReply(user);
        if (completesGroup(user))
        {
            if (++rounds[user / SEATS] % ROUNDS_PER_VISIT == 0)
            {
                enqueueGroup(user, NextRequest.LOG_OUT);
            }
            else
            {
                enqueue(user / SEATS * SEATS, NextRequest.CREATE);
            }
        }
    }

    private void on(final UserLeftDecoder event)
    {
        final int user = userOf(event.userId());
        userById.remove(event.userId());
        onDirectReply(user);
        enqueue(user, NextRequest.ENTER);
    }

    /** Counts an event of a group. Returns true for the last one of its four users. */
    private boolean completesGroup(final int user)
    {
        final int four = user / SEATS;
        arrived[four] = (arrived[four] + 1) % SEATS;
        return arrived[four] == 0;
    }

    private void enqueueGroup(final int user, final NextRequest request)
    {
        final int first = user / SEATS * SEATS;
        for (int other = first; other < first + SEATS; other++)
        {
            enqueue(other, request);
        }
    }

    private void enqueue(final int user, final NextRequest request)
    {
        nextRequests[user] = request;
        ready.addInt(user);
    }

    private int userOf(final long userId)
    {
        return (int)userById.get(userId);
    }

    /** Records a round trip to the master alone; the replies to other requests also depend on the game node. */
    private void onDirectReply(final int user)
    {
        roundTripNs.recordValue(System.nanoTime() - dueNs[user]);
        onReply();
    }

    private void onReply()
    {
        replies++;
        inFlight--;
    }

    @Override
    public void onRegistered(final long leaseMs)
    {
    }

    @Override
    public void onDown(final RefusalCode code)
    {
        throw new IllegalStateException("the master declared the session node down: " + code);
    }
}

package io.muster.master.outbound;

import io.muster.codecs.FindGuildOffersDecoder;
import io.muster.codecs.FindGuildRosterDecoder;
import io.muster.codecs.FindGuildsDecoder;
import io.muster.codecs.FindLeaderboardsDecoder;
import io.muster.codecs.FindPresencesDecoder;
import io.muster.codecs.FindRecordsDecoder;
import io.muster.codecs.FindRoomsDecoder;
import io.muster.codecs.FindScoresDecoder;
import io.muster.codecs.FindUserDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.Engine;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * A pending query, and later its result. Objects are reused. There is no I/O and no clock, so a simulation can run
 * queries as {@link QueryServer} does. One thread owns it.
 */
public final class PendingQuery
{
    /** Longest query that is accepted, in bytes. */
    public static final int QUERY_BYTES_MAX = 512;

    private static final Flow RECEIVED = Flow.of("client,player>replica");

    private final UnsafeBuffer query = new UnsafeBuffer(new byte[QUERY_BYTES_MAX]);
    private final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FindGuildsDecoder findGuilds = new FindGuildsDecoder();
    private final FindGuildRosterDecoder findGuildRoster = new FindGuildRosterDecoder();
    private final FindGuildOffersDecoder findGuildOffers = new FindGuildOffersDecoder();
    private final FindUserDecoder findUser = new FindUserDecoder();
    private final FindLeaderboardsDecoder findLeaderboards = new FindLeaderboardsDecoder();
    private final FindScoresDecoder findScores = new FindScoresDecoder();
    private final FindRecordsDecoder findRecords = new FindRecordsDecoder();
    private final FindRoomsDecoder findRooms = new FindRoomsDecoder();
    private final FindPresencesDecoder findPresences = new FindPresencesDecoder();
    private OperatorQueries.OperatorQuery operatorQuery;
    private int queryLength;
    private int resultLength;
    private long resultPosition;
    private long queryId;
    private long position;
    private int nodeId;
    private long deadlineNs;

    /** Accepts a query from the status page, which receives the result. @return false if it is malformed. */
    boolean accept(final OperatorQueries.OperatorQuery source, final long newDeadlineNs)
    {
        final boolean isQuery = accept(source.query(), 0, source.query().capacity(), newDeadlineNs);
        operatorQuery = source;
        return isQuery;
    }

    /** Accepts a query from the network. @return false if it is malformed; then this object is free for another one. */
    public boolean accept(final DirectBuffer buffer, final int offset, final int length, final long newDeadlineNs)
    {
        operatorQuery = null;
        if (length > QUERY_BYTES_MAX || FRAMES.check(RECEIVED, buffer, offset, length) != RefusalCode.NONE)
        {
            return false;
        }

        query.putBytes(0, buffer, offset, length);
        queryLength = length;
        resultLength = 0;
        deadlineNs = newDeadlineNs;
        switch (FrameSchema.templateId(query, 0))
        {
            case FindUserDecoder.TEMPLATE_ID ->
            {
                findUser.wrapAndApplyHeader(query, 0, header);
                return setHeader(findUser.queryId(), findUser.position(), findUser.nodeId());
            }
            case FindLeaderboardsDecoder.TEMPLATE_ID ->
            {
                findLeaderboards.wrapAndApplyHeader(query, 0, header);
                return setHeader(findLeaderboards.queryId(), findLeaderboards.position(), findLeaderboards.nodeId());
            }
            case FindScoresDecoder.TEMPLATE_ID ->
            {
                findScores.wrapAndApplyHeader(query, 0, header);
                return setHeader(findScores.queryId(), findScores.position(), findScores.nodeId());
            }
            case FindRecordsDecoder.TEMPLATE_ID ->
            {
                findRecords.wrapAndApplyHeader(query, 0, header);
                return setHeader(findRecords.queryId(), findRecords.position(), findRecords.nodeId());
            }
            case FindPresencesDecoder.TEMPLATE_ID ->
            {
                findPresences.wrapAndApplyHeader(query, 0, header);
                return setHeader(findPresences.queryId(), findPresences.position(), findPresences.nodeId());
            }
            case FindGuildsDecoder.TEMPLATE_ID ->
            {
                findGuilds.wrapAndApplyHeader(query, 0, header);
                return setHeader(findGuilds.queryId(), findGuilds.position(), findGuilds.nodeId());
            }
            case FindGuildRosterDecoder.TEMPLATE_ID ->
            {
                findGuildRoster.wrapAndApplyHeader(query, 0, header);
                return setHeader(findGuildRoster.queryId(), findGuildRoster.position(), findGuildRoster.nodeId());
            }
            case FindGuildOffersDecoder.TEMPLATE_ID ->
            {
                findGuildOffers.wrapAndApplyHeader(query, 0, header);
                return setHeader(findGuildOffers.queryId(), findGuildOffers.position(), findGuildOffers.nodeId());
            }
            case FindRoomsDecoder.TEMPLATE_ID ->
            {
                findRooms.wrapAndApplyHeader(query, 0, header);
                return setHeader(findRooms.queryId(), findRooms.position(), findRooms.nodeId());
            }
            default ->
            {
                return false;
            }
        }
    }

    private boolean setHeader(final long clientQueryId, final long clientPosition, final int clientNodeId)
    {
        queryId = clientQueryId;
        position = clientPosition;
        nodeId = clientNodeId;
        return true;
    }

    /** Runs the query once this replica has applied the position that the client has seen. */
    public void execute(final Engine engine, final long applied)
    {
        if (resultLength == 0 && position <= applied)
        {
            resultLength = engine.query(query, 0, queryLength, applied, result);
            resultPosition = applied;
        }
    }

    /** True if there is a result, and another replica has applied its position. */
    public boolean isReady(final long witnessed)
    {
        return resultLength > 0 && resultPosition <= witnessed;
    }

    /** True after the timeout. */
    public boolean isTimedOut(final long nowNs)
    {
        return nowNs - deadlineNs >= 0;
    }

    /** Returns the buffer with the result, from index 0. */
    public DirectBuffer result()
    {
        return result;
    }

    /** Returns the length of the result in bytes, message header included; 0 if there is none yet. */
    public int resultLength()
    {
        return resultLength;
    }

    /** Returns the operator's query that receives the result, or null if the result goes to a node. */
    OperatorQueries.OperatorQuery operatorQuery()
    {
        return operatorQuery;
    }

    /** Returns the client's number for the query. */
    public long queryId()
    {
        return queryId;
    }

    /** Returns the node that sent the query, or 0. */
    public int nodeId()
    {
        return nodeId;
    }
}

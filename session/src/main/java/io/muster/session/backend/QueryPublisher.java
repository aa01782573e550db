package io.muster.session.backend;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ConditionTest;
import io.muster.codecs.FindDecoder;
import io.muster.codecs.FindRecordsEncoder;
import io.muster.codecs.FindUserEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.session.player.Player;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends queries to the replicas on behalf of players. Each contains a minimum log position: the highest that this node
 * has seen in events, or that of the player's last result. So no player reads a state older than one it has already
 * seen. Owned by the session agent's thread; allocates nothing.
 */
public final class QueryPublisher
{
    /** Maximum length of a query; a longer one is refused. */
    public static final int QUERY_BYTES_MAX = 512;

    private static final long INSTANCES = Keyword.of("instances");
    private static final long OPEN_TYPE = Keyword.of("open-type");
    private static final long ID = Keyword.of("id");
    private static final long SEATS_TAKEN = Keyword.of("seats-taken");
    private static final long SEATS_MAX = Keyword.of("seats-max");

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FindRecordsEncoder findRecords = new FindRecordsEncoder();
    private final FindUserEncoder findUser = new FindUserEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[QUERY_BYTES_MAX]);

    private final Backend backend;
    private final PendingPlayerQueries pending;
    private final int nodeId;

    public QueryPublisher(final Backend backend, final PendingPlayerQueries pending, final int nodeId)
    {
        this.backend = backend;
        this.pending = pending;
        this.nodeId = nodeId;
    }

    /**
     * Searches for running instances with a free seat, oldest first. Returns false if too many queries are pending.
     * <p>
     * The game type is sent as a condition, so a search for an unknown type finds nothing. If the player sent
     * conditions, the type is also the game type of the query, because it defines the names of the attributes. Then an
     * unknown type is refused.
     */
    public boolean findInstances(final Player player, final FindDecoder query, final long nowNs)
    {
        final long queryId = pending.add(player.connectionId(), query.queryId());
        if (queryId == 0)
        {
            return false;
        }
        final int gameType = query.offset() + FindDecoder.gameTypeEncodingOffset();
        final boolean hasConditions = query.conditions().count() > 0;
        findRecords.wrapAndApplyHeader(buffer, 0, header)
            .queryId(queryId)
            .position(positionOf(player))
            .table(INSTANCES)
            .orderBy(OPEN_TYPE)
            .epoch(0)
            .queryHash(0)
            .afterValue(0)
            .afterKey(0)
            .nodeId(nodeId)
            .recordsMax(query.instancesMax())
            .isExplained(BooleanType.FALSE);
        GameTypes.put(
            buffer,
            findRecords.offset() + FindRecordsEncoder.gameTypeEncodingOffset(),
            hasConditions ? GameTypes.head(query.buffer(), gameType) : 0,
            hasConditions ? GameTypes.tail(query.buffer(), gameType) : 0);
        putConditions(query);
        findRecords.columnsCount(3)
            .next().column(ID)
            .next().column(SEATS_TAKEN)
            .next().column(SEATS_MAX);
        findRecords.putText(query.buffer(), gameType, GameTypes.LENGTH);
        return send(queryId, findRecords.encodedLength(), nowNs);
    }

    private void putConditions(final FindDecoder query)
    {
        query.sbeRewind();
        final FindDecoder.ConditionsDecoder source = query.conditions();
        final FindRecordsEncoder.ConditionsEncoder target = findRecords.conditionsCount(source.count() + 1);
        target.next().field(OPEN_TYPE).low(0).high(0).test(ConditionTest.TEXT);
        while (source.hasNext())
        {
            source.next();
            target.next().field(source.field()).low(source.low()).high(source.high()).test(source.test());
        }
    }

    /** Reads the player's own user. Returns false if too many queries are pending. */
    public boolean findUser(final Player player, final long playerQueryId, final long nowNs)
    {
        findUser.wrapAndApplyHeader(buffer, 0, header);
        return sendAs(player, playerQueryId, findUser.encodedLength(), nowNs);
    }

    /**
     * Forwards a query of at most {@link #QUERY_BYTES_MAX} without decoding it. Returns false if too many queries are
     * pending.
     */
    public boolean forward(
        final Player player,
        final long playerQueryId,
        final DirectBuffer query,
        final int offset,
        final int length,
        final long nowNs)
    {
        buffer.putBytes(0, query, offset, length);
        return sendAs(player, playerQueryId, length - MessageHeaderEncoder.ENCODED_LENGTH, nowNs);
    }

    /** Overwrites the four fields of FindUser with which the query begins, so a player cannot ask as another user. */
    private boolean sendAs(final Player player, final long playerQueryId, final int bodyLength, final long nowNs)
    {
        final long queryId = pending.add(player.connectionId(), playerQueryId);
        if (queryId == 0)
        {
            return false;
        }
        findUser.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH)
            .queryId(queryId)
            .position(positionOf(player))
            .userId(player.userId())
            .nodeId(nodeId);
        return send(queryId, bodyLength, nowNs);
    }

    private long positionOf(final Player player)
    {
        return Math.max(backend.position(), player.position);
    }

    private boolean send(final long queryId, final int bodyLength, final long nowNs)
    {
        if (backend.sendQuery(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength, queryId, nowNs))
        {
            return true;
        }
        pending.remove(queryId);
        return false;
    }
}

package io.muster.failover.history;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ConditionTest;
import io.muster.codecs.FindRecordsEncoder;
import io.muster.codecs.FindUserEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.UserEnterEncoder;
import io.muster.codecs.UserLeaveEncoder;
import io.muster.codecs.UserRequestWriter;
import io.muster.failover.history.record.Operation;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;

/** Encodes operations as messages. */
final class OperationEncoder
{
    static final String GAME_TYPE = "history";
    private static final int BYTES_MAX = 256;
    private static final short FOUND_MAX = 100;
    private static final long OPEN_TYPE = Keyword.of("open-type");

    final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BYTES_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UserEnterEncoder userEnter = new UserEnterEncoder();
    private final UserLeaveEncoder userLeave = new UserLeaveEncoder();
    private final UserRequestWriter requests = new UserRequestWriter();
    private final FindUserEncoder findUser = new FindUserEncoder();
    private final FindRecordsEncoder findRecords = new FindRecordsEncoder();

    /** @return length of the command in the buffer. */
    int command(final Operation operation, final long requestSeq, final long ackedEventSeq, final int seatsMax)
    {
        return switch (operation.kind)
        {
            case ENTER -> MessageHeaderEncoder.ENCODED_LENGTH + enter(operation);
            case LOG_OUT -> MessageHeaderEncoder.ENCODED_LENGTH + userLeave.wrapAndApplyHeader(buffer, 0, header)
                .userId(operation.user)
                .connectionId(operation.client)
                .attachment(0)
                .encodedLength();
            case CREATE -> requests.begin(buffer, operation.user, requestSeq, ackedEventSeq)
                .create(GameTypes.bytesOf(GAME_TYPE), seatsMax);
            case JOIN ->
                requests.begin(buffer, operation.user, requestSeq, ackedEventSeq).join(operation.instance);
            case LEAVE ->
                requests.begin(buffer, operation.user, requestSeq, ackedEventSeq).leave(operation.instance);
            default -> throw new IllegalArgumentException(operation + " is not a command of a player");
        };
    }

    private int enter(final Operation operation)
    {
        final byte[] name = operation.name.getBytes(StandardCharsets.US_ASCII);
        return userEnter.wrapAndApplyHeader(buffer, 0, header)
            .connectionId(operation.client)
            .clientId(operation.client)
            .accountId(0).keyEpoch(0).places(0)
            .userId(0)
            .eventSeq(0)
            .nameKeyHigh(0)
            .nameKeyLow(0)
            .clusterId(0)
            .keyGeneration(0)
            .putName(name, 0, name.length)
            .encodedLength();
    }

    /**
     * Encodes a read.
     *
     * @param nodeId   of the node that sends the query.
     * @param position that the result may not be older than.
     * @return length of the query in the buffer.
     */
    int query(final Operation operation, final long queryId, final int nodeId, final long position)
    {
        return MessageHeaderEncoder.ENCODED_LENGTH + switch (operation.kind)
        {
            case READ_USER -> findUser.wrapAndApplyHeader(buffer, 0, header)
                .queryId(queryId)
                .position(position)
                .userId(operation.user)
                .nodeId(nodeId)
                .encodedLength();
            case READ_INSTANCES -> findOpenInstances(queryId, nodeId, position);
            default -> throw new IllegalArgumentException(operation + " is not a read");
        };
    }

    /** As session nodes do for a player's Find. */
    private int findOpenInstances(final long queryId, final int nodeId, final long position)
    {
        findRecords.wrapAndApplyHeader(buffer, 0, header)
            .queryId(queryId)
            .position(position)
            .table(Keyword.of("instances"))
            .orderBy(OPEN_TYPE)
            .epoch(0)
            .queryHash(0)
            .afterValue(0)
            .afterKey(0)
            .nodeId(nodeId)
            .putGameType(new byte[GameTypes.LENGTH], 0)
            .recordsMax(FOUND_MAX)
            .isExplained(BooleanType.FALSE);
        findRecords.conditionsCount(1).next().field(OPEN_TYPE).low(0).high(0).test(ConditionTest.TEXT);
        findRecords.columnsCount(3)
            .next().column(Keyword.of("id"))
            .next().column(Keyword.of("seats-taken"))
            .next().column(Keyword.of("seats-max"));
        return findRecords.text(GAME_TYPE).encodedLength();
    }
}

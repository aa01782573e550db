package io.muster.failover.simulation.model;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CreateRoomEncoder;
import io.muster.codecs.DescribeInstanceEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.InstanceOverEncoder;
import io.muster.codecs.JoinRoomEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatDeclinedEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SeatReleasedEncoder;
import io.muster.codecs.UserRequestEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Random;

/** Draws the requests of players for rooms, and the commands of game nodes about them. */
final class RandomRoomCommands
{
    private static final SeatReason[] ENDS =
        { SeatReason.INSTANCE_ENDED, SeatReason.GAME_FAILED, SeatReason.CLOSED_BY_OPERATOR };
    private static final byte[] BYTES = new byte[16];

    private final Random random;
    private final MasterModel model;

    RandomRoomCommands(final Random random, final MasterModel model)
    {
        this.random = random;
        this.model = model;
    }

    void add(final ScriptedNode from, final ModelUser user, final long instanceId)
    {
        if (from.kind == NodeKind.GAME)
        {
            ofGame(from, user, instanceId);
            return;
        }
        final UnsafeBuffer request = new UnsafeBuffer(new byte[128]);
        final int length = random.nextInt(3) == 0 ? create(request) : join(request, instanceId);
        from.add((buffer, header) -> new UserRequestEncoder().wrapAndApplyHeader(buffer, 0, header).userId(user.id)
            .requestSeq(user.requestSeq + 1).ackedEventSeq(0).putMessage(request, 0, length).limit());
    }

    private int create(final UnsafeBuffer buffer)
    {
        final CreateRoomEncoder create = new CreateRoomEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .putGameType(GameTypes.bytesOf("arena"), 0).seatsMax((short)(2 * random.nextInt(3)))
            .joinsExisting(oneIn(2)).isUnlisted(oneIn(5)).hasCode(oneIn(2)).isForParty(BooleanType.FALSE);
        create.attributesCount(0);
        return create.putParameters(BYTES, 0, random.nextInt(5) / 4).putJoinData(BYTES, 0, random.nextInt(16)).limit();
    }

    private int join(final UnsafeBuffer buffer, final long instanceId)
    {
        final ModelInstance instance = model.instance(instanceId);
        final long code = instance == null ? Keyword.of("wrong") : random.nextBoolean() ? instance.code : 0;
        return new JoinRoomEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .isForParty(BooleanType.FALSE)
            .instanceId(instanceId).code(code).isSpectator(oneIn(2)).putJoinData(BYTES, 0, random.nextInt(16)).limit();
    }

    private void ofGame(final ScriptedNode from, final ModelUser user, final long instanceId)
    {
        final SeatReason end = ENDS[random.nextInt(ENDS.length)];
        final long offerSeq = user.offerSeq - random.nextInt(2);
        final String text = "x".repeat(random.nextInt(161));
        from.add((buffer, header) -> switch (random.nextInt(8))
        {
            case 0 -> new InstanceOverEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(instanceId).reason(end).limit();
            case 1 -> new SeatReleasedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(instanceId).userId(user.id).eventSeq(offerSeq).reason(end).text(text).limit();
            case 2 -> new SeatDeclinedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(instanceId).userId(user.id).code(RefusalCode.NONE).eventSeq(offerSeq).text(text).limit();
            default ->
            {
                final DescribeInstanceEncoder describe = new DescribeInstanceEncoder()
                    .wrapAndApplyHeader(buffer, 0, header).instanceId(instanceId)
                    .isLocked(oneIn(3)).isUnlisted(oneIn(4)).spectatorsMax(random.nextInt(3));
                describe.attributesCount(0);
                describe.tagsCount(0);
                yield describe.putLabel(BYTES, 0, random.nextInt(16)).limit();
            }
        });
    }

    private BooleanType oneIn(final int count)
    {
        return random.nextInt(count) == 0 ? BooleanType.TRUE : BooleanType.FALSE;
    }
}

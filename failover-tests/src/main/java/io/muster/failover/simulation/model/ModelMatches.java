package io.muster.failover.simulation.model;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CommandPartDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MatchCommandAppliedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.PlaceMatchDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.runtime.InvariantViolation;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The part of matchmaking that changes seats. The model has no queues and no tickets, so it takes the refusal of a
 * match from the engine. For a match that is placed, it checks the players, and predicts the instance and the seats.
 */
final class ModelMatches
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Sender, ByteArrayOutputStream> parts = new HashMap<>();
    private final MasterModel model;
    private final ModelRequests requests;

    private record Sender(int nodeId, long incarnation)
    {
    }

    ModelMatches(final MasterModel model, final ModelRequests requests)
    {
        this.model = model;
        this.requests = requests;
    }

    void on(final ModelNode from, final CommandPartDecoder command)
    {
        final Sender sender = new Sender(from.id, from.incarnation);
        final byte[] part = new byte[command.partLength()];
        command.getPart(part, 0, part.length);
        parts.computeIfAbsent(sender, (key) -> new ByteArrayOutputStream()).writeBytes(part);
        if (command.isLast() == BooleanType.TRUE)
        {
            final DirectBuffer whole = new UnsafeBuffer(parts.remove(sender).toByteArray());
            if (FrameSchema.templateId(whole, 0) == PlaceMatchDecoder.TEMPLATE_ID)
            {
                on(new PlaceMatchDecoder().wrapAndApplyHeader(whole, 0, header));
            }
        }
    }

    void on(final PlaceMatchDecoder command)
    {
        final DirectBuffer reply = model.foreign.find(MatchCommandAppliedDecoder.TEMPLATE_ID);
        check(reply != null, command, "has no reply");
        if (new MatchCommandAppliedDecoder().wrapAndApplyHeader(reply, 0, header).code() != RefusalCode.NONE)
        {
            return;
        }

        final List<ModelUser> users = new ArrayList<>();
        final IntArrayList ticketBytes = new IntArrayList();
        for (final PlaceMatchDecoder.PlayersDecoder player : command.players())
        {
            users.add(model.users.get(player.userId()));
            ticketBytes.addInt(player.skipAttributes());
        }
        command.skipRegion();
        final ModelInstance instance =
            command.instanceId() == 0 ? open(command) : model.instances.get(command.instanceId());
        check(instance != null && instance.isReserved && instance.node.isOpen(), command, "fills a closed instance");
        for (int i = 0; i < users.size(); i++)
        {
            final ModelUser user = users.get(i);
            check(user != null && user.isAttached() && user.instance == null, command, "seats " + user);
            check(instance.freeSeat() >= 0, command, "has more players than seats");
            requests.offer(user, instance, 0, ticketBytes.getInt(i));
        }
    }

    private ModelInstance open(final PlaceMatchDecoder command)
    {
        final long type =
            GameTypes.head(command.buffer(), command.offset() + PlaceMatchDecoder.gameTypeEncodingOffset());
        final ModelRequests.Placement placement = requests.place(type, command.seatsMax());
        check(placement.refusal() == RefusalCode.NONE, command, "is placed despite " + placement.refusal());

        final ModelInstance instance = requests.open(placement, command.parametersLength());
        instance.isReserved = true;
        return instance;
    }

    private static void check(final boolean holds, final PlaceMatchDecoder command, final String otherwise)
    {
        InvariantViolation.check(holds, "PlacedAsInModel", "match " + command.matchId() + " " + otherwise);
    }
}

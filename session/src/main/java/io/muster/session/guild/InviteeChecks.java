package io.muster.session.guild;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeGuildDecoder;
import io.muster.codecs.ChangeGuildEncoder;
import io.muster.codecs.CheckInviteeEncoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.InviteeCheckedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.session.player.PendingRequest;
import io.muster.session.player.Player;
import io.muster.session.world.WorldNodes;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/**
 * Holds an invitation to a guild back until a world node has looked up its account, since the master accepts any id.
 * Allocates nothing.
 */
public final class InviteeChecks
{
    /** Guilds work without world nodes, so an invitation passes after this time. A world node then checks it later. */
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(2);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final ChangeGuildDecoder change = new ChangeGuildDecoder();
    private final ChangeGuildEncoder changed = new ChangeGuildEncoder();
    private final CheckInviteeEncoder check = new CheckInviteeEncoder();
    private final UnsafeBuffer buffer =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + CheckInviteeEncoder.BLOCK_LENGTH]);
    private final WorldNodes world;

    public InviteeChecks(final WorldNodes world)
    {
        this.world = world;
    }

    /** Begins the check of a request that has just arrived, if the request is an invitation. */
    public void begin(final Player player, final PendingRequest request)
    {
        final boolean isChecked = !world.isEmpty() &&
            FrameSchema.templateId(request.buffer(), 0) == ChangeGuildDecoder.TEMPLATE_ID &&
            change.wrapAndApplyHeader(request.buffer(), 0, header).actionRaw() == GuildAction.INVITE.value();
        request.uncheckedInvitee = isChecked ? change.accountId() : 0;
        if (request.uncheckedInvitee != 0)
        {
            check.wrapAndApplyHeader(buffer, 0, headerEncoder).connectionId(world.connectionIdOf(player))
                .accountId(request.uncheckedInvitee).nodeId(world.ownNodeId());
            world.send(player.accountId, 0, buffer, check.limit());
        }
    }

    /** True while a request waits for its check. */
    public boolean holds(final PendingRequest request, final long nowNs)
    {
        return request.uncheckedInvitee != 0 && nowNs - request.arrivedNs < WAIT_NS;
    }

    /**
     * Ends a check. A missing account becomes the account 0, which the master refuses in the order of the requests.
     *
     * @return the player whose requests may continue, or null.
     */
    public Player on(final InviteeCheckedDecoder packet)
    {
        final Player player = world.playerOf(packet.connectionId());
        for (PendingRequest it = player == null ? null : player.firstRequest(); it != null; it = it.next())
        {
            if (it.uncheckedInvitee != 0 && it.uncheckedInvitee == packet.accountId())
            {
                it.uncheckedInvitee = 0;
                if (packet.isMissing() == BooleanType.TRUE)
                {
                    changed.wrap(it.buffer(), MessageHeaderEncoder.ENCODED_LENGTH).accountId(0);
                }
            }
        }
        return player;
    }
}

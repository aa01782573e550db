package io.muster.failover.simulation.store;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.GameTypes;
import io.muster.codecs.LoginAccountEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.player.SimulatedPlayers;
import io.muster.failover.simulation.runtime.SeededRandom;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A player that hops between the instances of {@link VaultGame}. Every fourth player is a visitor. */
final class AccountFacet implements PlayerFacet
{
    private static final int VISITOR_ONE_IN = 4;
    private static final long FIRST_ACCOUNT_ID = 1_000;
    private static final byte[] GAME = GameTypes.bytesOf(VaultGame.NAME);

    final SimulatedPlayer player;
    final long accountId;
    /** The code with which a request was last refused. */
    RefusalCode refusal = RefusalCode.NONE;

    private final SimulatedPlayers players;

    AccountFacet(final SimulatedPlayer player, final SimulatedPlayers players)
    {
        this.player = player;
        this.players = players;
        accountId = player.index() % VISITOR_ONE_IN == VISITOR_ONE_IN - 1 ? 0 : FIRST_ACCOUNT_ID + player.index();
    }

    @Override
    public DirectBuffer login()
    {
        if (accountId == 0)
        {
            return null;
        }
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = new LoginAccountEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .callId(1).attempt((short)0).kind(CredentialKind.EMAIL).mayCreate(BooleanType.TRUE)
            .name("account-" + player.index()).subject(Long.toString(accountId)).putSecret(new byte[0], 0, 0).limit();
        return new UnsafeBuffer(buffer, 0, length);
    }

    /** Asks for the next seat without waiting for the end of the present one, so that the load meets the last save. */
    @Override
    public void act(final SeededRandom random)
    {
        final long otherInstanceId = players.players().get(random.below(players.players().size())).instanceId();
        if (player.instanceId() != 0)
        {
            player.leave();
        }
        if (otherInstanceId != 0 && random.perMille(600))
        {
            player.join(otherInstanceId);
        }
        else
        {
            create();
        }
    }

    void create()
    {
        player.create(GAME);
    }

    @Override
    public void onFrame(final int templateId, final DirectBuffer frame)
    {
        if (templateId == CallRefusedDecoder.TEMPLATE_ID)
        {
            player.onRefused(new CallRefusedDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder()).code());
        }
    }

    @Override
    public void onRequestRefused(final RefusalCode code)
    {
        refusal = code;
    }
}

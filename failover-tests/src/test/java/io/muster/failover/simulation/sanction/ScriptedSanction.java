package io.muster.failover.simulation.sanction;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeFriendEncoder;
import io.muster.codecs.FriendAction;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MuteAccountEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RevokeAccountEncoder;
import io.muster.codecs.TargetKind;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The columns of docs/reference/sanctions.md, for scripts of the simulated world. */
public enum ScriptedSanction
{
    BAN, MUTE, BLOCK, KICK, DELETION;

    /**
     * Imposes the sanction, and lets it arrive everywhere. A player that is logged out does not return by itself.
     *
     * @param blocker the player that blocks, if the sanction is a block.
     */
    public void impose(
        final SimulatedWorld world,
        final StoreFeature store,
        final SimulatedPlayer player,
        final SimulatedPlayer blocker)
    {
        final long accountId = store.accountOf(player);
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        if (this != MUTE && this != BLOCK)
        {
            player.quit();
        }

        switch (this)
        {
            case BAN -> setBan(store, accountId, Long.MAX_VALUE);
            case MUTE -> store.command((into, head) -> new MuteAccountEncoder().wrapAndApplyHeader(into, 0, head)
                .commandId(0).accountId(accountId).channelId(0).untilMs(0).reason("").channelName("").limit());
            case BLOCK -> blocker.send(buffer, new ChangeFriendEncoder().wrapAndApplyHeader(buffer, 0, header)
                .callId(1).writer(1).number(1).accountId(accountId).action(FriendAction.BLOCK).limit());
            case KICK -> world.cluster().leader().onIngress(new UnsafeBuffer(buffer, 0, new BeginOperationEncoder()
                .wrapAndApplyHeader(buffer, 0, header).operationKey(1).target(player.userId()).timeoutMs(1_000)
                .kind(OperationKind.KICK).targetKind(TargetKind.USER).requestedBy("").reason("").parameters("")
                .limit()));
            default ->
            {
                revoke(store, accountId, 1, RefusalCode.OWNER_DELETED, 0);
                store.rows().erase(accountId);
            }
        }
        world.run(400);
    }

    /** Ends a ban, and logs the player in again after a ban or a kick. */
    public void letReturn(final SimulatedWorld world, final StoreFeature store, final SimulatedPlayer player)
    {
        if (this == BAN)
        {
            setBan(store, store.accountOf(player), 0);
        }
        player.endQuit();
        world.await("Convergence", 10_000, player::isFree, "a player cannot log in");
    }

    private static void setBan(final StoreFeature store, final long accountId, final long untilMs)
    {
        store.bans().set(accountId, untilMs);
        revoke(store, accountId, store.bans().keyEpoch(accountId),
            untilMs == 0 ? RefusalCode.ACCOUNT_LOGGED_OUT : RefusalCode.ACCOUNT_BANNED, untilMs);
    }

    private static void revoke(
        final StoreFeature store, final long accountId, final int keyEpoch, final RefusalCode code, final long untilMs)
    {
        store.command((buffer, header) -> new RevokeAccountEncoder().wrapAndApplyHeader(buffer, 0, header)
            .commandId(0).accountId(accountId).keyEpoch(keyEpoch).code(code).banUntilMs(untilMs)
            .isClosed(BooleanType.FALSE).limit());
    }
}

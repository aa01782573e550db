package io.muster.failover.simulation.sanction;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MuteAccountEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RevokeAccountEncoder;
import io.muster.codecs.UnmuteAccountEncoder;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.store.SimulatedBans;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.world.link.Outbox;

import java.util.List;

/** A moderator that bans and mutes accounts, and lifts both. Players kick and block through their own features. */
public final class SanctionFeature implements SimulatedFeature
{
    /** The other accounts keep all their scores, which ScoreOnce checks. */
    private static final int BANNED_ONE_IN = 2;

    private final StoreFeature store;
    private final SimulatedBans bans;
    private final SanctionHolds holds;

    private SimulatedWorld world;
    private SeededRandom random;
    private boolean isHealed;

    /** @param store must join the world before this feature. */
    public SanctionFeature(final StoreFeature store)
    {
        this.store = store;
        bans = store.bans();
        holds = new SanctionHolds(bans);
    }

    @Override
    public List<String> invariantNames()
    {
        return List.of("SanctionHolds");
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        random = world.splitRandom();
        world.checker().add(holds);
    }

    @Override
    public void start()
    {
        later(600, this::moderate);
    }

    private void moderate()
    {
        final List<SimulatedPlayer> players = world.players().players();
        final long accountId = store.accountOf(players.get(random.below(players.size())));
        if (accountId != 0 && accountId % BANNED_ONE_IN == 0 && !bans.refuses(accountId))
        {
            setBan(accountId, random.perMille(500) ? Long.MAX_VALUE : holds.timestampMs() + 1 + random.below(1_000));
            later(2_000, () -> setBan(accountId, 0));
        }
        else if (accountId != 0)
        {
            store.command((buffer, header) -> new MuteAccountEncoder().wrapAndApplyHeader(buffer, 0, header)
                .commandId(0).accountId(accountId).channelId(0).untilMs(0).reason("").channelName("").limit());
            later(3_000, () -> store.command((buffer, header) -> new UnmuteAccountEncoder()
                .wrapAndApplyHeader(buffer, 0, header).commandId(0).accountId(accountId).channelId(0).limit()));
        }
        start();
    }

    /** The second command stands for another world node, and may arrive after a later revocation. */
    private void setBan(final long accountId, final long untilMs)
    {
        bans.set(accountId, untilMs);
        final int keyEpoch = bans.keyEpoch(accountId);
        final Outbox.Encoding command = (buffer, header) -> new RevokeAccountEncoder()
            .wrapAndApplyHeader(buffer, 0, header).commandId(0).accountId(accountId).keyEpoch(keyEpoch)
            .code(untilMs == 0 ? RefusalCode.ACCOUNT_LOGGED_OUT : RefusalCode.ACCOUNT_BANNED)
            .banUntilMs(untilMs).isClosed(BooleanType.FALSE).limit();
        store.command(command);
        later(2_000, () -> store.command(command));
    }

    private void later(final long msMax, final Runnable step)
    {
        world.schedule().schedule(random.between(100 * SimulatedWorld.MS, msMax * SimulatedWorld.MS), () ->
        {
            if (!isHealed)
            {
                step.run();
            }
        });
    }

    @Override
    public void heal()
    {
        isHealed = true;
        bans.accounts().stream().filter(bans::refuses).toList().forEach((accountId) -> setBan(accountId, 0));
    }
}

package io.muster.session.chat;

import io.muster.codecs.ChatKind;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.node.playername.CheckedName;
import io.muster.node.playername.NameRules;
import io.muster.session.feature.CycleClock;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.Players;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Decides which channel a player means, and whether the player may read it. Allocates only for a new name. */
public final class ChannelAccess implements Feature
{
    /** Names whose checks are remembered. All are forgotten beyond this limit. */
    private static final int NAMES_MAX = 4_096;
    /** The time after an entry within which the master's events about the user's groups may still be missing. */
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<UnsafeBuffer, CheckedName> checkedNames = new HashMap<>();
    private final CycleClock clock;
    private final NameRules rules;
    private final long[] enteredNs;

    public ChannelAccess(final CycleClock clock, final Players players, final NameRules rules)
    {
        this.clock = clock;
        this.rules = rules;
        enteredNs = new long[players.slots()];
    }

    @Override
    public void onUserEntered(final Player player, final UserEnteredDecoder event)
    {
        enteredNs[player.slot()] = clock.nanoTime();
    }

    /** True if the player's groups are known, so that a missing membership is final. */
    boolean isSettled(final Player player)
    {
        return clock.nanoTime() - enteredNs[player.slot()] >= SETTLE_NS;
    }

    CheckedName check(final UnsafeBuffer name)
    {
        CheckedName checked = checkedNames.get(name);
        if (checked == null)
        {
            if (checkedNames.size() == NAMES_MAX)
            {
                checkedNames.clear();
            }
            final byte[] bytes = new byte[name.capacity()];
            name.getBytes(0, bytes);
            checked = rules.check(bytes, bytes.length);
            checkedNames.put(new UnsafeBuffer(bytes), checked);
        }
        return checked;
    }

    static boolean mayRead(final Player player, final ChatKind kind, final long key)
    {
        return switch (kind)
        {
            case NAMED, ANNOUNCEMENTS -> true;
            case GUILD -> key != 0 && key == player.guildId();
            case PARTY -> key != 0 && key == player.partyId();
            case INSTANCE -> key != 0 && key == player.seat.instanceId;
            default -> key != 0 && key == player.accountId;
        };
    }
}

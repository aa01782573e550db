package io.muster.master.engine.moderation;

import io.muster.master.engine.friend.Blocks;
import io.muster.master.engine.world.Bans;

/** The sanctions that a feature checks before it lets one account reach others. */
public record Sanctions(Bans bans, Mutes mutes, Blocks blocks)
{
}

package io.muster.game.host;

import io.muster.codecs.Capability;
import io.muster.game.GameType;
import io.muster.game.version.Declarations;
import io.muster.node.link.ClusterRules;

import java.util.List;

/** The declarations of all games' tradable assets. Each incarnation sends them once the master knows the command. */
final class AssetDeclarations
{
    private final List<String> assets;

    private int next;
    private boolean isKnown;

    AssetDeclarations(final List<GameType> types)
    {
        assets = types.stream().flatMap((type) -> type.tradableAssets().stream()).distinct().toList();
    }

    void markUnsent()
    {
        next = 0;
    }

    void onRules(final ClusterRules rules)
    {
        isKnown = rules.has(Capability.ASSETS);
    }

    /** Sends unsent declarations. Returns false when the link's window is full; the caller retries later. */
    boolean sendPending(final MasterPort master)
    {
        for (; isKnown && next < assets.size(); next++)
        {
            if (!master.send(Declarations.asset(assets.get(next))))
            {
                return false;
            }
        }
        return true;
    }
}

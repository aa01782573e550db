package io.muster.game.host;

import io.muster.game.GameType;
import io.muster.game.version.Declarations;

import java.util.List;

/** The declarations of all games' tradable assets. Each incarnation sends them. */
final class AssetDeclarations
{
    private final List<String> assets;

    private int next;

    AssetDeclarations(final List<GameType> types)
    {
        assets = types.stream().flatMap((type) -> type.tradableAssets().stream()).distinct().toList();
    }

    void markUnsent()
    {
        next = 0;
    }

    /** Sends unsent declarations. Returns false when the link's window is full; the caller retries later. */
    boolean sendPending(final MasterPort master)
    {
        for (; next < assets.size(); next++)
        {
            if (!master.send(Declarations.asset(assets.get(next))))
            {
                return false;
            }
        }
        return true;
    }
}

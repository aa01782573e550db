package io.muster.game.host;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DefineAssetEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.game.GameType;
import io.muster.node.link.ClusterRules;
import org.agrona.ExpandableArrayBuffer;

import java.util.List;

/** The declarations of all games' tradable assets. Each incarnation sends them once the master knows the command. */
final class AssetDeclarations
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final DefineAssetEncoder encoder = new DefineAssetEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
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
        isKnown = rules.hasFairPlay();
    }

    /** Sends unsent declarations. Returns false when the link's window is full; the caller retries later. */
    boolean sendPending(final MasterPort master)
    {
        for (; isKnown && next < assets.size(); next++)
        {
            encoder.wrapAndApplyHeader(buffer, 0, header).commandId(0).isTradable(BooleanType.TRUE)
                .asset(assets.get(next));
            if (!master.send(buffer, 0, encoder.limit()))
            {
                return false;
            }
        }
        return true;
    }
}

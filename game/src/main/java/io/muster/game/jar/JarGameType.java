package io.muster.game.jar;

import io.muster.game.Attribute;
import io.muster.game.DocumentCollection;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Leaderboard;
import io.muster.game.runner.ContextLoaders;

import java.util.List;

/**
 * A game type from a jar. Each new instance uses the newest version. The declared properties remain those of the node's
 * start, because the master and the players know them.
 */
final class JarGameType implements GameType
{
    private final GameType declared;
    private volatile GameType newest;

    JarGameType(final GameType declared)
    {
        this.declared = declared;
        newest = declared;
    }

    /** Returns the first declared property that a version changes, or null if new instances can use it. */
    String difference(final GameType version)
    {
        final List<Object> before = declarations(declared);
        final List<Object> now = declarations(version);
        for (int i = 0; i < before.size(); i++)
        {
            if (!before.get(i).equals(now.get(i)))
            {
                return before.get(i) + " is " + now.get(i) + " now";
            }
        }
        return null;
    }

    private static List<Object> declarations(final GameType type)
    {
        return List.of("seatsMin " + type.seatsMin(), "seatsMax " + type.seatsMax(),
            "ticksPerSecond " + type.ticksPerSecond(), "inputBytesMax " + type.inputBytesMax(),
            "playersMayCreate " + type.playersMayCreate(),
            "startTimeoutMs " + type.startTimeoutMs(), "attributes " + type.attributes(), "tags " + type.tags(),
            "collections " + type.collections(), "usesStore " + type.usesStore(),
            "leaderboards " + type.leaderboards(), "tradableAssets " + type.tradableAssets(),
            "requiresAccount " + type.requiresAccount(), "spectatorsMax " + type.spectatorsMax(),
            "wantsStandby " + type.wantsStandby(), "isDurable " + type.isDurable());
    }

    /** Returns the version for new instances. */
    GameType newest()
    {
        return newest;
    }

    /** Sets the version for new instances; running ones keep theirs. */
    void setNewest(final GameType version)
    {
        newest = version;
    }

    @Override
    public Game newGame()
    {
        final GameType version = newest;
        return ContextLoaders.call(version.getClass().getClassLoader(), version::newGame);
    }

    @Override
    public String name()
    {
        return declared.name();
    }

    @Override
    public int seatsMin()
    {
        return declared.seatsMin();
    }

    @Override
    public int seatsMax()
    {
        return declared.seatsMax();
    }

    @Override
    public int spectatorsMax()
    {
        return declared.spectatorsMax();
    }

    @Override
    public int ticksPerSecond()
    {
        return declared.ticksPerSecond();
    }

    @Override
    public int inputBytesMax()
    {
        return declared.inputBytesMax();
    }

    @Override
    public int startTimeoutMs()
    {
        return declared.startTimeoutMs();
    }

    @Override
    public List<Attribute> attributes()
    {
        return declared.attributes();
    }

    @Override
    public List<String> tags()
    {
        return declared.tags();
    }

    @Override
    public List<DocumentCollection> collections()
    {
        return declared.collections();
    }

    @Override
    public List<Leaderboard> leaderboards()
    {
        return declared.leaderboards();
    }

    @Override
    public List<String> tradableAssets()
    {
        return declared.tradableAssets();
    }

    @Override
    public boolean usesStore()
    {
        return declared.usesStore();
    }

    @Override
    public boolean playersMayCreate()
    {
        return declared.playersMayCreate();
    }

    @Override
    public boolean wantsStandby()
    {
        return declared.wantsStandby();
    }

    @Override
    public boolean isDurable()
    {
        return declared.isDurable();
    }

    @Override
    public boolean requiresAccount()
    {
        return declared.requiresAccount();
    }
}

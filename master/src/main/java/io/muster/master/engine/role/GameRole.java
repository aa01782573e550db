package io.muster.master.engine.role;

import io.muster.codecs.NodeKind;
import io.muster.codecs.frame.Flow;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.Registration;
import io.muster.master.engine.directory.RolePart;

import java.util.List;
import java.util.function.IntConsumer;

/** The role of game nodes, which run instances. Their registration lists the games. */
public final class GameRole implements NodeRole
{
    private static final Flow COMMANDS = Flow.of("game>master");

    private final InstanceDirectory instances;
    private final IntConsumer closeInstance;

    /** @param closeInstance receives each instance of a lost node. */
    public GameRole(final InstanceDirectory instances, final IntConsumer closeInstance)
    {
        this.instances = instances;
        this.closeInstance = closeInstance;
    }

    @Override
    public Flow commands()
    {
        return COMMANDS;
    }

    /** True for session nodes, which receive the outputs, and for world nodes, which store the saves. */
    @Override
    public boolean isNotifiedOf(final NodeKind kind)
    {
        return switch (kind)
        {
            case SESSION, WORLD -> true;
            case GAME, MATCH, SBE_UNKNOWN, NULL_VAL -> false;
        };
    }

    @Override
    public void onNodeLost(final Node lost)
    {
        instances.visitOnNode(lost, closeInstance);
    }

    @Override
    public boolean isWellFormed(final RolePart part)
    {
        return areWellFormed(part.games());
    }

    /** True for the games of a registration or of a version that are within their limits. */
    public static boolean areWellFormed(final List<GameOffer> games)
    {
        for (int i = 0; i < games.size(); i++)
        {
            final GameOffer game = games.get(i);
            final boolean areSeatsInRange =
                game.seatsMin() >= 1 && game.seatsMin() <= game.seatsMax() && game.seatsMax() <= GameOffer.SEATS_MAX;
            final boolean isTimeoutInRange =
                game.startTimeoutMs() >= 0 && game.startTimeoutMs() <= GameOffer.START_TIMEOUT_MS_MAX;
            if (!areSeatsInRange || !isTimeoutInRange || !isGameType(game) || isOffered(games.subList(0, i), game))
            {
                return false;
            }
        }
        return !games.isEmpty() && games.size() <= Registration.GAMES_MAX;
    }

    /** True for one to sixteen characters of a-z, 0-9 and hyphen, padded with zeros. */
    private static boolean isGameType(final GameOffer game)
    {
        boolean isPadding = false;
        for (int i = 0; i < 2 * Long.BYTES; i++)
        {
            final long half = i < Long.BYTES ? game.typeHead() : game.typeTail();
            final int character = (int)(half >>> Byte.SIZE * (i % Long.BYTES)) & 0xFF;
            final boolean isLetter =
                character >= 'a' && character <= 'z' || character >= '0' && character <= '9' || character == '-';
            if (isPadding ? character != 0 : !isLetter && (character != 0 || i == 0))
            {
                return false;
            }
            isPadding = character == 0;
        }
        return true;
    }

    private static boolean isOffered(final List<GameOffer> games, final GameOffer game)
    {
        for (final GameOffer offered : games)
        {
            if (offered.isOf(game.typeHead(), game.typeTail()))
            {
                return true;
            }
        }
        return false;
    }
}

package io.muster.master.engine.command;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.DeclareSamplesDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.NodeKind;
import io.muster.codecs.SamplesListedEncoder;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.SampleDirectory;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.slab.Slab;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/**
 * Keeps the sample games out of a cluster that has games of its own, since the samples pay coins to anybody. The
 * master decides, because a game node without the studio's jar cannot know of the studio's games.
 */
public final class Samples implements Feature
{
    private final SamplesListedEncoder listed = new SamplesListedEncoder();
    private final UnsafeBuffer type = new UnsafeBuffer(new byte[GameTypes.LENGTH]);
    private final Directories directories;
    private final SampleDirectory samples;
    private final OutboxWriter outboxes;
    private final SeatAssigner seats;

    public Samples(final Directories directories, final OutboxWriter outboxes, final SeatAssigner seats)
    {
        this.directories = directories;
        samples = directories.samples();
        this.outboxes = outboxes;
        this.seats = seats;
    }

    /** Ignores a sample that the node has not registered. */
    public void on(final Node from, final DeclareSamplesDecoder command)
    {
        final boolean hadOwnGames = samples.hasOwnGames();
        final List<GameOffer> games = from.registration().role().games();
        for (int i = 0; i < games.size(); i++)
        {
            add(games.get(i), command.sbeRewind().samples());
        }

        if (samples.hasOwnGames() == hadOwnGames)
        {
            outboxes.send(from, encode());
        }
        else
        {
            outboxes.sendToAll(directories.nodes(), NodeKind.GAME, encode());
        }
        outboxes.sendToAll(directories.nodes(), NodeKind.MATCH, encode());
    }

    /** Notes a game of a deployed version. */
    public void addDeployed(final int gameType)
    {
        final boolean hadOwnGames = samples.hasOwnGames();
        final int samplesBefore = samples.count();
        samples.addOwnGame(directories.gameTypes().head(gameType), directories.gameTypes().tail(gameType));
        final boolean replacesSample =
            samples.count() < samplesBefore && directories.settings().level().has(Capability.ONE_BEHAVIOUR);
        if (!hadOwnGames || replacesSample)
        {
            outboxes.sendToAll(directories.nodes(), NodeKind.GAME, encode());
            outboxes.sendToAll(directories.nodes(), NodeKind.MATCH, encode());
        }
    }

    private void add(final GameOffer game, final DeclareSamplesDecoder.SamplesDecoder declared)
    {
        final boolean isDeployed = directories.settings().level().has(Capability.NAMES_OF_SAMPLES) &&
            directories.versions().firstOfType(directories.gameTypes().numberOf(game.typeHead(), game.typeTail())) !=
            Slab.NONE;
        while (!isDeployed && declared.hasNext())
        {
            declared.next().getGameType(type.byteArray(), 0);
            if (game.isOf(GameTypes.head(type, 0), GameTypes.tail(type, 0)))
            {
                samples.addSample(game.typeHead(), game.typeTail(),
                    Keyword.isKeyword(declared.board()) ? declared.board() : Keyword.NONE);
                return;
            }
        }
        samples.addOwnGame(game.typeHead(), game.typeTail());
    }

    @Override
    public void onNodeRegistered(final Node node)
    {
        if (node.kind() == NodeKind.MATCH && samples.hasOwnGames())
        {
            outboxes.send(node, encode());
        }
    }

    private int encode()
    {
        final SamplesListedEncoder.SamplesEncoder group =
            listed.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
                .hasOwnGames(samples.hasOwnGames() ? BooleanType.TRUE : BooleanType.FALSE)
                .samplesCount(samples.count());
        for (int sample = samples.next(0); sample != Slab.NONE; sample = samples.next(sample + 1))
        {
            GameTypes.put(type, 0, samples.head(sample), samples.tail(sample));
            group.next().putGameType(type.byteArray(), 0);
        }
        return listed.limit();
    }

    /** Ends the instances that began while the samples were on. */
    @Override
    public void tick()
    {
        for (int sample = samples.next(0); sample != Slab.NONE && samples.areOff(); sample = samples.next(sample + 1))
        {
            endAll(directories.gameTypes().numberOf(samples.head(sample), samples.tail(sample)));
        }
    }

    private void endAll(final int gameType)
    {
        int instance = directories.instances().firstOf(gameType);
        while (instance != Slab.NONE)
        {
            final int next = directories.instances().nextOf(instance);
            seats.end(instance, SeatReason.CLOSED_BY_OPERATOR, 0);
            instance = next;
        }
    }
}

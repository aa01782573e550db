package io.muster.bots.games;

import io.muster.client.Player;
import io.muster.client.request.InstanceOptions;
import io.muster.codecs.player.Messages.Found;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;

/** Chooses the instance of a simulated player that does not use matchmaking. */
public final class InstanceChoice
{
    /** Maximum number of instances to choose from. */
    public static final int FIND_MAX = 20;
    private static final byte[] JOIN_DATA = "simulated".getBytes(StandardCharsets.US_ASCII);
    /** The games ignore these, but they pass through the log and the journal. */
    private static final InstanceOptions OPTIONS = InstanceOptions.DEFAULT.word("made-by", "simulation")
        .parameters(new byte[200]).joinData(JOIN_DATA);
    /** Has neither attributes nor parameters, so that the players also join rooms that people have created. */
    private static final InstanceOptions ANY_ROOM = InstanceOptions.DEFAULT.joinData(JOIN_DATA);

    private InstanceChoice()
    {
    }

    /** Lets the master choose the instance. Returns true if the request was sent. */
    public static boolean joinOrCreate(final Player player, final GameStrategy strategy)
    {
        return player.rooms().joinOrCreate(strategy.gameType(), ANY_ROOM) != 0;
    }

    /**
     * Joins one of the instances. If there is none, only some players create one, so that the others find it.
     *
     * @return true if a request was sent.
     */
    public static boolean request(
        final Player player, final GameStrategy strategy, final Found found, final Random random)
    {
        final List<Found.InstancesEntry> instances = found.instances();
        return instances.isEmpty() ?
            random.nextInt(strategy.createsOneIn()) == 0 && player.rooms().create(strategy.gameType(), OPTIONS) != 0 :
            player.join(instances.get(random.nextInt(instances.size())).instanceId(), JOIN_DATA) != 0;
    }
}

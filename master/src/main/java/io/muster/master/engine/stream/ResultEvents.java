package io.muster.master.engine.stream;

import io.muster.codecs.BooleanType;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ResultNotedEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.feed.Feed;

/** Collects the players of one result, and appends them to the feed in as many entries as they need. */
public final class ResultEvents
{
    /** The seat or the team of a player, if it is not known. */
    public static final short UNKNOWN = 255;

    /** Players of one entry of the feed. */
    static final int PART_PLAYERS_MAX = 40;

    /** A result of a room names at most its seats, and as many players that have left. */
    private static final int PLAYERS_MAX = 512;

    private final ResultNotedEncoder result = new ResultNotedEncoder();
    private final long[] userIds = new long[PLAYERS_MAX];
    private final long[] accountIds = new long[PLAYERS_MAX];
    private final short[] seats = new short[PLAYERS_MAX];
    private final short[] teams = new short[PLAYERS_MAX];
    private final short[] ranks = new short[PLAYERS_MAX];
    private final InstanceDirectory instances;
    private final GameTypeDirectory gameTypes;
    private final StreamEvents stream;
    private final Feed feed;

    private int count;

    public ResultEvents(final Directories directories, final StreamEvents stream, final Feed feed)
    {
        instances = directories.instances();
        gameTypes = directories.gameTypes();
        this.stream = stream;
        this.feed = feed;
    }

    /** True if results are wanted. The other methods may be called only then. */
    public boolean isOn()
    {
        return stream.wantsResults();
    }

    /** Adds a player to the next result, unless its rank is 0. */
    public void addPlayer(final long userId, final long accountId, final int seat, final int team, final int rank)
    {
        if (rank != 0)
        {
            userIds[count] = userId;
            accountIds[count] = accountId;
            seats[count] = (short)seat;
            teams[count] = (short)team;
            ranks[count++] = (short)rank;
        }
    }

    /** Appends the result with the players that were added. The parameters are as in ResultNoted. */
    public void append(final int instance, final long queue, final long resultId, final boolean skipsHook)
    {
        int first = 0;
        do
        {
            result.wrapAndApplyHeader(feed.scratch(), 0, feed.header()).queue(queue).resultId(resultId)
                .skipsHook(skipsHook ? BooleanType.TRUE : BooleanType.FALSE);
            stream.append(encode(instance, first, Math.min(count, first + PART_PLAYERS_MAX)));
            first += PART_PLAYERS_MAX;
        }
        while (first < count);

        count = 0;
    }

    private int encode(final int instance, final int first, final int end)
    {
        final ResultNotedEncoder.PlayersEncoder players = result
            .instanceId(instances.id(instance)).matchId(instances.matchId(instance)).playersTotal(count)
            .playersCount(end - first);
        for (int i = first; i < end; i++)
        {
            players.next().userId(userIds[i]).accountId(accountIds[i]).seat(seats[i]).team(teams[i]).rank(ranks[i]);
        }

        final int type = instances.type(instance);
        GameTypes.put(feed.scratch(), MessageHeaderEncoder.ENCODED_LENGTH + ResultNotedEncoder.gameTypeEncodingOffset(),
            gameTypes.head(type), gameTypes.tail(type));
        return result.limit();
    }
}

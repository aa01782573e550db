package io.muster.master.engine;

import io.muster.codecs.FindGuildOffersDecoder;
import io.muster.codecs.FindGuildRosterDecoder;
import io.muster.codecs.FindGuildsDecoder;
import io.muster.codecs.FindLeaderboardsDecoder;
import io.muster.codecs.FindPresencesDecoder;
import io.muster.codecs.FindRecordsDecoder;
import io.muster.codecs.FindRoomsDecoder;
import io.muster.codecs.FindScoresDecoder;
import io.muster.codecs.FindUserDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.QueryRefusedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserFoundEncoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.findrecords.FindRecordsHandler;
import io.muster.master.engine.friend.PresenceQueries;
import io.muster.master.engine.guild.GuildQueries;
import io.muster.master.engine.leaderboard.LeaderboardQueries;
import io.muster.master.engine.list.RoomLists;
import io.muster.master.engine.log.LogClock;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Runs queries on the current state and changes nothing. Replicas may therefore receive different queries. */
final class QueryHandler
{
    private static final Flow QUERIES = Flow.of("client,player>replica");
    private static final byte[] NOTHING = {};
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MessageHeaderDecoder queryHeader = new MessageHeaderDecoder();
    private final FindGuildsDecoder findGuilds = new FindGuildsDecoder();
    private final FindGuildRosterDecoder findGuildRoster = new FindGuildRosterDecoder();
    private final FindGuildOffersDecoder findGuildOffers = new FindGuildOffersDecoder();
    private final FindUserDecoder findUser = new FindUserDecoder();
    private final FindLeaderboardsDecoder findLeaderboards = new FindLeaderboardsDecoder();
    private final FindScoresDecoder findScores = new FindScoresDecoder();
    private final FindRecordsDecoder findRecords = new FindRecordsDecoder();
    private final FindRoomsDecoder findRooms = new FindRoomsDecoder();
    private final FindPresencesDecoder findPresences = new FindPresencesDecoder();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UserFoundEncoder userFound = new UserFoundEncoder();
    private final QueryRefusedEncoder queryRefused = new QueryRefusedEncoder();
    private final Directories directories;
    private final LeaderboardQueries leaderboards;
    private final FindRecordsHandler records;

    private final RoomLists rooms;
    private final PresenceQueries presences;
    private long position;
    private MutableDirectBuffer resultBuffer;
    private final GuildQueries guilds;

    QueryHandler(
        final Directories directories,
        final LeaderboardQueries leaderboards,
        final LogClock clock,
        final PresenceQueries presences,
        final GuildQueries guilds)
    {
        this.leaderboards = leaderboards;
        this.guilds = guilds;
        this.directories = directories;
        this.presences = presences;
        records = new FindRecordsHandler(directories, clock);
        rooms = new RoomLists(directories);
    }

    /** Runs a query, see {@link Engine#query}. */
    int handle(
        final DirectBuffer query,
        final int offset,
        final int length,
        final long atPosition,
        final MutableDirectBuffer result)
    {
        if (FRAMES.check(QUERIES, query, offset, length) != RefusalCode.NONE)
        {
            return 0;
        }

        position = atPosition;
        resultBuffer = result;
        return switch (FrameSchema.templateId(query, offset))
        {
            case FindUserDecoder.TEMPLATE_ID -> on(findUser.wrapAndApplyHeader(query, offset, queryHeader));
            case FindLeaderboardsDecoder.TEMPLATE_ID ->
                on(findLeaderboards.wrapAndApplyHeader(query, offset, queryHeader));
            case FindScoresDecoder.TEMPLATE_ID -> on(findScores.wrapAndApplyHeader(query, offset, queryHeader));
            case FindRecordsDecoder.TEMPLATE_ID -> on(findRecords.wrapAndApplyHeader(query, offset, queryHeader));
            case FindPresencesDecoder.TEMPLATE_ID ->
                presences.run(findPresences.wrapAndApplyHeader(query, offset, queryHeader), position, result);
            case FindGuildsDecoder.TEMPLATE_ID -> resultOfGuilds(
                findGuilds.wrapAndApplyHeader(query, offset, queryHeader).queryId(),
                guilds.run(findGuilds, position, result));
            case FindGuildRosterDecoder.TEMPLATE_ID -> resultOfGuilds(
                findGuildRoster.wrapAndApplyHeader(query, offset, queryHeader).queryId(),
                guilds.run(findGuildRoster, position, result));
            case FindGuildOffersDecoder.TEMPLATE_ID -> resultOfGuilds(
                findGuildOffers.wrapAndApplyHeader(query, offset, queryHeader).queryId(),
                guilds.run(findGuildOffers, position, result));
            case FindRoomsDecoder.TEMPLATE_ID -> on(findRooms.wrapAndApplyHeader(query, offset, queryHeader));
            default -> 0;
        };
    }

    /** Returns the number of records that all queries have read. */
    long recordsRead()
    {
        return leaderboards.recordsRead() + records.recordsRead() + guilds.recordsRead() + rooms.recordsRead();
    }

    private int on(final FindUserDecoder query)
    {
        final UserDirectory users = directories.users();
        final int user = users.byId(query.userId());
        if (user == UserDirectory.NONE)
        {
            return refuse(query.queryId(), RefusalCode.USER_UNKNOWN, NOTHING);
        }

        userFound.wrapAndApplyHeader(resultBuffer, 0, header)
            .queryId(query.queryId())
            .position(position)
            .userId(query.userId())
            .requestSeq(users.requestSeq(user))
            .eventSeq(users.eventSeq(user))
            .instanceId(users.isSeated(user) ? users.instanceId(user) : 0)
            .seat((short)(users.isSeated(user) ? users.seat(user) : 0));
        return HEADER_BYTES + userFound.encodedLength();
    }

    private int on(final FindRecordsDecoder query)
    {
        final RefusalCode refusal = records.run(query, position, resultBuffer);
        return refusal == RefusalCode.NONE ? records.length() : refuse(query.queryId(), refusal, records.known());
    }

    private int on(final FindLeaderboardsDecoder query)
    {
        final RefusalCode refusal = leaderboards.run(query, position, resultBuffer);
        return refusal == RefusalCode.NONE ? leaderboards.length() : refuse(query.queryId(), refusal, NOTHING);
    }

    private int on(final FindScoresDecoder query)
    {
        final RefusalCode refusal = leaderboards.run(query, position, resultBuffer);
        return refusal == RefusalCode.NONE ? leaderboards.length() : refuse(query.queryId(), refusal, NOTHING);
    }

    private int on(final FindRoomsDecoder query)
    {
        final RefusalCode refusal = rooms.run(query, position, resultBuffer);
        return refusal == RefusalCode.NONE ? rooms.length() : refuse(query.queryId(), refusal, NOTHING);
    }

    private int resultOfGuilds(final long queryId, final RefusalCode refusal)
    {
        return refusal == RefusalCode.NONE ? guilds.length() : refuse(queryId, refusal, NOTHING);
    }

    private int refuse(final long queryId, final RefusalCode code, final byte[] known)
    {
        queryRefused.wrapAndApplyHeader(resultBuffer, 0, header)
            .queryId(queryId)
            .position(position)
            .code(code)
            .putKnown(known, 0, known.length);
        return HEADER_BYTES + queryRefused.encodedLength();
    }
}

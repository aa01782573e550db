package io.muster.game.version;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DeclareCollectionEncoder;
import io.muster.codecs.DeclareGameTypeEncoder;
import io.muster.codecs.DefineAssetEncoder;
import io.muster.codecs.DefineLeaderboardEncoder;
import io.muster.codecs.DescribeGameEncoder;
import io.muster.codecs.EngineMark;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MessageLists;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.codecs.leaderboard.ScheduleSpellings;
import io.muster.codecs.leaderboard.SeasonRewards;
import io.muster.game.AttributeSchema;
import io.muster.game.DocumentCollection;
import io.muster.game.GameType;
import io.muster.game.Leaderboard;
import io.muster.game.engine.EngineType;
import io.muster.game.journal.MessageConverter;
import io.muster.game.typed.TypedGameType;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import io.muster.node.text.UnitParser;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Encodes what game types declare to the master. Each message is an array of its own. */
public final class Declarations
{
    private Declarations()
    {
    }

    /** Returns all declarations of the games of a version, as DescribeVersion has them. */
    static byte[] of(final List<GameType> types)
    {
        return MessageLists.join(Stream.of(
            types.stream().map(Declarations::game),
            types.stream().filter((type) -> !new AttributeSchema(type).isEmpty()).map(Declarations::attributes),
            types.stream().flatMap((type) -> EngineType.declaredBy(type).stream()).distinct()
            .map(Declarations::collection),
            types.stream().flatMap((type) -> type.leaderboards().stream()).distinct()
                .map((board) -> leaderboard(board, rewardsOf(board))),
            types.stream().flatMap((type) -> type.tradableAssets().stream()).distinct().map(Declarations::asset))
            .flatMap(Function.identity()).toList());
    }

    private static byte[] game(final GameType type)
    {
        final DescribeGameEncoder message = new DescribeGameEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
            .types(type instanceof TypedGameType<?, ?> typed ? typed.shape().hash() : 0)
            .putGameType(GameTypes.bytesOf(type.name()), 0).startTimeoutMs(type.startTimeoutMs())
            .seatsMin((short)type.seatsMin()).seatsMax((short)type.seatsMax())
            .edition((short)(EngineType.markOf(type) | (type instanceof EngineType ? EngineMark.BIT : 0)));
        return bytesOf(message.buffer(), message.limit());
    }

    public static byte[] attributes(final GameType type)
    {
        final AttributeSchema schema = new AttributeSchema(type);
        final DeclareGameTypeEncoder message = new DeclareGameTypeEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
            .putGameType(GameTypes.bytesOf(type.name()), 0);
        final DeclareGameTypeEncoder.AttributesEncoder attributes = message.attributesCount(schema.attributes().size());
        schema.attributes().forEach((it) ->
            attributes.next().name(Keyword.of(it.name())).kind(MessageConverter.kindOf(it.kind())));
        final DeclareGameTypeEncoder.TagsEncoder tags = message.tagsCount(schema.tags().size());
        schema.tags().forEach((tag) -> tags.next().name(Keyword.of(tag)));
        return bytesOf(message.buffer(), message.limit());
    }

    public static byte[] collection(final DocumentCollection collection)
    {
        final DeclareCollectionEncoder message = new DeclareCollectionEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
            .collection(Keyword.of(collection.name())).bytesMax(collection.bytesMax())
            .isPublic(collection.isPublic() ? BooleanType.TRUE : BooleanType.FALSE)
            .isWritable(collection.isWritable() ? BooleanType.TRUE : BooleanType.FALSE);
        return bytesOf(message.buffer(), message.limit());
    }

    /** @param board that has passed {@link #checkLeaderboards}. */
    public static byte[] leaderboard(final Leaderboard board, final SeasonRewards rewards)
    {
        final DefineLeaderboardEncoder message = new DefineLeaderboardEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
            .key(0).board(Keyword.of(board.name()))
            .scoreOperator(ScoreOperator.valueOf(board.operator().name()))
            .order(board.isAscending() ? ScoreOrder.ASCENDING : ScoreOrder.DESCENDING)
            .subOrder(board.isSubAscending() ? ScoreOrder.ASCENDING : ScoreOrder.DESCENDING)
            .keepsSchedule(BooleanType.FALSE).keepsZone(BooleanType.FALSE).keepsRewards(BooleanType.FALSE)
            .schedule(ScheduleSpellings.schedule(board.schedule(), (reportedByCheck) -> {}))
            .zone(ScheduleSpellings.zone(board.zone())).rewards(rewards.text());
        return bytesOf(message.buffer(), message.limit());
    }

    public static SeasonRewards rewardsOf(final Leaderboard board)
    {
        return SeasonRewards.of(board.rewards(), UnitParser::wholeNumber);
    }

    /** @throws IllegalArgumentException if a schedule, a zone or rewards are not valid. */
    public static void checkLeaderboards(final GameType type)
    {
        for (final Leaderboard board : type.leaderboards())
        {
            try
            {
                // A jar with such a step has always started.
                ScheduleSpellings.schedule(
                    board.schedule(), (longStep) -> warn(ErrorCode.VALUE_DOUBTFUL, board, longStep));
                ScheduleSpellings.zone(board.zone());
                rewardsOf(board);
            }
            catch (final IllegalArgumentException ex)
            {
                throw new IllegalArgumentException(
                    "the leaderboard " + board.name() + " of " + type.name() + ": " + ex.getMessage(), ex);
            }
        }
    }

    public static void warn(final ErrorCode code, final Leaderboard board, final String sentence)
    {
        Settings.printWarning(code.code() + " the leaderboard " + board.name() + ": " + sentence);
    }

    public static byte[] asset(final String asset)
    {
        final DefineAssetEncoder message = new DefineAssetEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
            .commandId(0).isTradable(BooleanType.TRUE).asset(asset);
        return bytesOf(message.buffer(), message.limit());
    }

    static byte[] bytesOf(final DirectBuffer buffer, final int length)
    {
        return Arrays.copyOf(buffer.byteArray(), length);
    }
}

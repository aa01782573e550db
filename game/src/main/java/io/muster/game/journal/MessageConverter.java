package io.muster.game.journal;

import io.muster.codecs.ArrivalKind;
import io.muster.codecs.AttributeKind;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeKind;
import io.muster.codecs.GameBegunDecoder;
import io.muster.codecs.GameLoadedEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.game.Arrival;
import io.muster.game.Change;
import io.muster.game.Destination;
import io.muster.game.Document;
import io.muster.game.DocumentChange;
import io.muster.game.GameParameters;
import io.muster.game.Guild;
import io.muster.game.InstanceDescription;
import io.muster.game.LeaveReason;
import io.muster.game.NewInstance;
import io.muster.game.Origin;
import io.muster.game.Player;
import io.muster.game.TransferTarget;
import io.muster.game.WriteOutcome;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Consumer;

/** Converts between the types of the game API and the values in messages. */
public final class MessageConverter
{
    private MessageConverter()
    {
    }

    /**
     * Returns a player. A message of schema version 1 has neither party nor team; their null values become 0.
     *
     * @param joinData is copied.
     */
    public static Player player(
        final long userId, final String name, final long partyId, final int team, final DirectBuffer joinData)
    {
        return new Player(
            userId,
            name,
            partyId == OfferSeatDecoder.partyIdNullValue() ? 0 : partyId,
            team == OfferSeatDecoder.teamNullValue() ? 0 : team,
            joinData);
    }

    /** Returns the guild of a player. A message before schema version 5 has the null value, which is negative. */
    public static Guild guild(final long guildId, final int rank)
    {
        return guildId > 0 && rank < Guild.RANKS_MAX ? new Guild(guildId, rank) : Guild.NONE;
    }

    /** Returns a player with the attributes of a ticket: a whole TicketAttributes, or no bytes. */
    public static Player withTicket(final Player player, final DirectBuffer ticket)
    {
        return ticket.capacity() == 0 ? player : player.withTicket(TicketConverter.fromOffer(ticket));
    }

    /** Returns the origin of an instance. The null values of a message before schema version 5 stand for none. */
    public static Origin origin(
        final long matchId, final long queue, final long code, final BooleanType isUnlisted, final long area)
    {
        return matchId == GameBegunDecoder.matchIdNullValue() ? Origin.NONE :
            new Origin(matchId, wordOf(queue), wordOf(code), isUnlisted == BooleanType.TRUE, wordOf(area));
    }

    /** Returns the target of a transfer. @param area a keyword, or 0. */
    public static Destination destination(final long area, final long instanceId)
    {
        return new Destination(wordOf(area), instanceId);
    }

    /** Returns the destination of a target. A new instance has no id yet. */
    public static Destination destinationOf(final TransferTarget target)
    {
        return target instanceof final Destination destination ? destination : Destination.instance(0);
    }

    /** Returns the text of a request for a group. Replays compare it with that in a journal, so it never changes. */
    public static String describeGroup(final int[] seats, final boolean isParty, final TransferTarget target)
    {
        final String group = (isParty ? "the party of seat " + seats[0] : "the seats " + Arrays.toString(seats));
        if (target instanceof final NewInstance created)
        {
            final byte[] bytes = new byte[created.parameters().bytes().capacity()];
            created.parameters().bytes().getBytes(0, bytes);
            return group + " to a new " + created.gameType() + " with " + created.parameters().attributes() + " and " +
                bytes.length + " bytes of hash " + Arrays.hashCode(bytes);
        }
        final Destination to = destinationOf(target);
        return group + (to.area().isEmpty() ? " to instance " + to.instanceId() : " to the area " + to.area());
    }

    /** Returns the arrival of a message. The null value of a message before schema version 5 stands for a join. */
    public static Arrival arrival(final ArrivalKind kind)
    {
        return switch (kind)
        {
            case TRANSFERRED -> Arrival.TRANSFERRED;
            case RETURNED -> Arrival.RETURNED;
            default -> Arrival.JOINED;
        };
    }

    /** Returns the message value of the arrival of a player. Allocates nothing. */
    public static ArrivalKind arrivalOf(final Player player)
    {
        return player.arrival() == Arrival.JOINED ? ArrivalKind.JOINED :
            player.arrival() == Arrival.TRANSFERRED ? ArrivalKind.TRANSFERRED : ArrivalKind.RETURNED;
    }

    private static String wordOf(final long keyword)
    {
        return Keyword.isKeyword(keyword) ? Keyword.text(keyword) : "";
    }

    /** Returns the keyword of a word; 0 for an empty text. */
    public static long keywordOf(final String word)
    {
        return word.isEmpty() ? Keyword.NONE : Keyword.of(word);
    }

    static BooleanType flag(final boolean isSet)
    {
        return isSet ? BooleanType.TRUE : BooleanType.FALSE;
    }

    /** Returns the parameters with one more. A malformed one, or one of an unknown kind, is ignored. */
    public static GameParameters with(
        final GameParameters parameters, final long name, final long value, final int kind)
    {
        if (!Keyword.isKeyword(name) || parameters.attributes().size() == GameParameters.ATTRIBUTES_MAX)
        {
            return parameters;
        }
        if (kind == AttributeKind.KEYWORD.value() && Keyword.isKeyword(value))
        {
            return parameters.with(Keyword.text(name), Keyword.text(value));
        }
        return kind == AttributeKind.INTEGER.value() ? parameters.with(Keyword.text(name), value) : parameters;
    }

    /** Returns the message value of a parameter, which is a word or a number. */
    public static long valueOf(final Object parameter)
    {
        return parameter instanceof final String word ? Keyword.of(word) : (Long)parameter;
    }

    /** Returns the message kind of a parameter, which is a word or a number. */
    public static AttributeKind kindOf(final Object parameter)
    {
        return parameter instanceof String ? AttributeKind.KEYWORD : AttributeKind.INTEGER;
    }

    /** Returns the message kind of an attribute. */
    public static AttributeKind kindOf(final io.muster.game.AttributeKind kind)
    {
        return kind == io.muster.game.AttributeKind.WORD ? AttributeKind.KEYWORD : AttributeKind.INTEGER;
    }

    /** Returns the message value of the attribute with a number, which must be set. Allocates nothing. */
    public static long valueOf(final InstanceDescription description, final int attribute)
    {
        return isWord(description, attribute) ? Keyword.of(description.word(attribute)) : description.number(attribute);
    }

    /** Sets the attribute with a number to a value that {@link #valueOf(InstanceDescription, int)} returned. */
    public static void restore(final InstanceDescription description, final int attribute, final long value)
    {
        final String name = description.schema().attributes().get(attribute).name();
        if (isWord(description, attribute))
        {
            description.set(name, Keyword.text(value));
        }
        else
        {
            description.set(name, value);
        }
    }

    /** Returns the reason of a message. An unknown reason of a later version becomes USER_GONE. */
    public static LeaveReason reason(final int reason)
    {
        return reason == SeatReason.LEFT.value() ? LeaveReason.LEFT : LeaveReason.USER_GONE;
    }

    /** Returns the message value of a reason. */
    public static SeatReason reason(final LeaveReason reason)
    {
        return switch (reason)
        {
            case LEFT -> SeatReason.LEFT;
            case USER_GONE -> SeatReason.USER_GONE;
            case RELEASED -> SeatReason.REMOVED_BY_GAME;
        };
    }

    /** Returns the cause with the name of a code, or STORE_REJECTED if games have no such cause. */
    public static WriteOutcome.Cause cause(final RefusalCode code)
    {
        return Arrays.stream(WriteOutcome.Cause.values()).filter((cause) -> cause.name().equals(code.name()))
            .findFirst().orElse(WriteOutcome.Cause.STORE_REJECTED);
    }

    /** Returns the message value of a cause. */
    public static RefusalCode code(final WriteOutcome.Cause cause)
    {
        return RefusalCode.valueOf(cause.name());
    }

    /** Returns the message kind of a change. */
    public static ChangeKind kindOf(final Change change)
    {
        return switch (change.kind())
        {
            case STORE -> change.isCondition() ? ChangeKind.CHECK : ChangeKind.PUT;
            case DELETE -> ChangeKind.DELETE;
            case GRANT, SPEND -> ChangeKind.ADD;
        };
    }

    /** Returns the message value of the collection of a valid change; 0 for a balance. */
    public static long collectionOf(final Change change)
    {
        return change.collection().isEmpty() ? Keyword.NONE : Keyword.of(change.collection());
    }

    /** Returns a change of a document. @param wrapContents the method of the decoder, which follows the name. */
    public static DocumentChange documentChange(
        final long collection, final String name, final long version, final Consumer<DirectBuffer> wrapContents)
    {
        final DirectBuffer contents = new UnsafeBuffer(0, 0);
        wrapContents.accept(contents);
        return new DocumentChange(Keyword.text(collection), name,
            version == Change.ABSENT ? null : new Document(Keyword.text(collection), name, version, contents));
    }

    /** Returns the contents of a changed document; no bytes for a deleted document. */
    public static DirectBuffer contentsOf(final DocumentChange change)
    {
        return change.document() == null ? new UnsafeBuffer(new byte[0]) : change.document().contents();
    }

    /** Returns the length of the entries of a group of balances. */
    static int balanceBytes(final Map<String, Long> balances)
    {
        return balances.keySet().stream().mapToInt((asset) -> GameLoadedEncoder.BalancesEncoder.sbeBlockLength() +
            GameLoadedEncoder.BalancesEncoder.assetHeaderLength() +
            asset.getBytes(StandardCharsets.UTF_8).length).sum();
    }

    private static boolean isWord(final InstanceDescription description, final int attribute)
    {
        return description.schema().attributes().get(attribute).kind() == io.muster.game.AttributeKind.WORD;
    }
}

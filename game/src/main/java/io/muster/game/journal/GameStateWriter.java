package io.muster.game.journal;

import io.muster.codecs.GameStateEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.game.InstanceDescription;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.old.InstanceRules;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.Timers;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes GameState: the snapshot of a game, and the state that the host keeps for the game. */
final class GameStateWriter
{
    private static final int FIXED_BYTES =
        GameStateEncoder.BLOCK_LENGTH +
        GameStateEncoder.AttributesEncoder.sbeHeaderSize() +
        GameStateEncoder.ParameterAttributesEncoder.sbeHeaderSize() +
        GameStateEncoder.TimersEncoder.sbeHeaderSize() +
        GameStateEncoder.PlayersEncoder.sbeHeaderSize() +
        GameStateEncoder.stateHeaderLength() + GameStateEncoder.parametersHeaderLength() +
        GameStateEncoder.labelHeaderLength() + GameStateEncoder.randomKeyHeaderLength();
    private static final int PLAYER_BYTES = GameStateEncoder.PlayersEncoder.sbeBlockLength() +
        GameStateEncoder.PlayersEncoder.nameHeaderLength() + GameStateEncoder.PlayersEncoder.joinDataHeaderLength() +
        GameStateEncoder.PlayersEncoder.ticketHeaderLength();

    /** The game returned a length that exceeds the buffer. */
    private static final int WRONG_LENGTH = -2;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final GameStateEncoder message = new GameStateEncoder();
    private final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
    private final UnsafeBuffer taken = new UnsafeBuffer(0, 0);

    /** Takes a snapshot of a game into a buffer here. Returns its length, or a negative number if there is none. */
    int takeSnapshot(final GameRunner runner)
    {
        final int length = runner.snapshot(snapshot, 0);
        return length > snapshot.capacity() ? WRONG_LENGTH : length;
    }

    /** Returns the length of the message without its header, for a snapshot of the given length. */
    int encodedLength(final JournalCursor cursor, final GameRunner runner, final int snapshotBytes)
    {
        final Stage stage = runner.stage();
        int players = 0;
        for (int place = 0; place < runner.placesMax(); place++)
        {
            final Player player = runner.occupant(place);
            players += player == null ? 0 :
                PLAYER_BYTES + cursor.names[place].length + player.joinData().capacity() + cursor.tickets[place].length;
        }
        return FIXED_BYTES + players + snapshotBytes + stage.parameters().bytes().capacity() +
            runner.room().label().capacity() + stage.random().key().capacity() +
            stage.description().attributeCount() * GameStateEncoder.AttributesEncoder.sbeBlockLength() +
            cursor.parameterNames.length * GameStateEncoder.ParameterAttributesEncoder.sbeBlockLength() +
            runner.timers().count() * GameStateEncoder.TimersEncoder.sbeBlockLength();
    }

    /** Writes the message with the last snapshot. */
    void write(
        final MutableDirectBuffer buffer,
        final int index,
        final JournalCursor cursor,
        final GameRunner runner,
        final int snapshotBytes)
    {
        taken.wrap(snapshot, 0, snapshotBytes);
        write(buffer, index, cursor, runner, taken);
    }

    /** Writes the message with a snapshot, which is a whole buffer. Returns the index after the message. */
    int write(
        final MutableDirectBuffer buffer,
        final int index,
        final JournalCursor cursor,
        final GameRunner runner,
        final DirectBuffer state)
    {
        final Stage stage = runner.stage();
        message.wrapAndApplyHeader(buffer, index, header)
            .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
            .dice(stage.random().state())
            .tags(stage.description().tags())
            .putGameType(cursor.gameType, 0)
            .seatsMax((short)cursor.seatsMax)
            .version(cursor.version)
            .loadedChecksum(cursor.loadedChecksum)
            .writeCount(runner.writeCount()).tickZeroMs(runner.timeOf(0))
            .featureLevel(InstanceRules.recordedOf(stage))
            .matchId(cursor.origin.matchId()).queue(cursor.queue).code(cursor.code).area(cursor.area)
            .isLocked(MessageConverter.flag(runner.room().isLocked()))
            .isUnlisted(MessageConverter.flag(runner.room().isUnlisted()))
            .hasResult(MessageConverter.flag(runner.hasResult()));
        writeAttributes(stage.description());
        writeParameters(cursor);
        writeTimers(runner.timers());
        writePlayers(cursor, runner);
        final DirectBuffer parameters = stage.parameters().bytes();
        return message.putState(state, 0, state.capacity()).putParameters(parameters, 0, parameters.capacity())
            .putLabel(runner.room().label(), 0, runner.room().label().capacity())
            .putRandomKey(stage.random().key(), 0, stage.random().key().capacity()).limit();
    }

    private void writeAttributes(final InstanceDescription description)
    {
        final GameStateEncoder.AttributesEncoder attributes =
            message.attributesCount(description.attributeCount());
        for (int i = 0; i < description.schema().attributes().size(); i++)
        {
            if (description.isSet(i))
            {
                attributes.next().value(MessageConverter.valueOf(description, i)).number((short)i);
            }
        }
    }

    private void writeParameters(final JournalCursor cursor)
    {
        final GameStateEncoder.ParameterAttributesEncoder attributes =
            message.parameterAttributesCount(cursor.parameterNames.length);
        for (int i = 0; i < cursor.parameterNames.length; i++)
        {
            attributes.next().name(cursor.parameterNames[i]).value(
                cursor.parameterValues[i]).kind(cursor.parameterKinds[i]);
        }
    }

    private void writeTimers(final Timers timers)
    {
        final GameStateEncoder.TimersEncoder set = message.timersCount(timers.count());
        for (int i = 0; i < Stage.TIMERS_MAX; i++)
        {
            if (timers.dueTick(i) != 0)
            {
                set.next().dueTick(timers.dueTick(i)).period(timers.period(i)).timer(i);
            }
        }
    }

    private void writePlayers(final JournalCursor cursor, final GameRunner runner)
    {
        int count = 0;
        for (int place = 0; place < runner.placesMax(); place++)
        {
            count += runner.occupant(place) == null ? 0 : 1;
        }
        final GameStateEncoder.PlayersEncoder players = message.playersCount(count);
        for (int place = 0; place < runner.placesMax(); place++)
        {
            final Player player = runner.occupant(place);
            if (player != null)
            {
                final boolean isAway = !runner.isSpectator(place) && runner.stage().isDisconnected(place);
                players.next()
                    .userId(player.userId()).partyId(player.partyId()).team((short)player.team())
                    .seat(cursor.seatOf(place)).isAway((short)(isAway ? 1 : 0))
                    .accountId(player.accountId()).loadId(cursor.loadId(place)).spectator(cursor.spectatorOf(place))
                    .guildId(player.guild().id()).guildRank((short)player.guild().rank())
                    .arrival(MessageConverter.arrivalOf(player))
                    .putName(cursor.names[place], 0, cursor.names[place].length)
                    .putJoinData(player.joinData(), 0, player.joinData().capacity())
                    .putTicket(cursor.tickets[place], 0, cursor.tickets[place].length);
            }
        }
    }
}

package io.muster.game.journal;

import io.muster.codecs.BooleanType;
import io.muster.codecs.GameStateDecoder;
import io.muster.codecs.seat.RoomLimits;
import io.muster.game.AttributeSchema;
import io.muster.game.DocumentChange;
import io.muster.game.GameParameters;
import io.muster.game.GameType;
import io.muster.game.InstanceDescription;
import io.muster.game.Origin;
import io.muster.game.Player;
import io.muster.game.runner.GameListener;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import io.muster.game.runner.PreparedGame;
import io.muster.game.runner.Timers;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/** The state of a game from its journal: the game's own snapshot, and the state that the host kept for the game. */
final class CapturedState
{
    /** False in schema version 1, which has neither players nor timers: games of that version used neither. */
    final boolean hasPlayers;
    /** The version of the schema. */
    final int version;
    /** False before schema version 5, which records neither the room nor spectators. */
    final boolean hasRoom;
    final long random;
    /** Empty for a generator without a key. Valid as long as the message is. */
    final DirectBuffer randomKey = new UnsafeBuffer(new byte[0]);
    /** The number of the rules, as a journal has it. */
    final int rules;
    final long tags;
    final long tick;
    final long loadedChecksum;
    final long writeCount;
    final long tickZeroMs;
    /** Values of attributes by number. */
    final TreeMap<Integer, Long> attributes = new TreeMap<>();
    final Timers timers = new Timers();
    final Player[] players;
    final boolean[] areDisconnected;
    /** By seat, the changes of read-only documents since the join. */
    final TreeMap<Integer, List<DocumentChange>> changedDocuments = new TreeMap<>();
    /** By their numbers. */
    final TreeMap<Integer, Player> spectators = new TreeMap<>();
    final GameParameters parameters;
    /** Has the present listing of the room, which the game may have changed. */
    final Origin origin;
    final boolean isLocked;
    final boolean hasResult;
    /** Valid as long as the message is. */
    final DirectBuffer label = new UnsafeBuffer(new byte[0]);
    /** The snapshot that the game wrote. Valid as long as the message is. */
    final DirectBuffer snapshot;

    /** @throws JournalException when the account of a player is not among the given ones. */
    CapturedState(final GameStateDecoder message, final CapturedAccounts accounts)
    {
        hasPlayers = message.actingVersion() >= GameStateDecoder.parametersSinceVersion();
        random = message.dice();
        tags = message.tags();
        tick = message.tick();
        loadedChecksum = hasPlayers ? message.loadedChecksum() : 0;
        writeCount = message.actingVersion() >= GameStateDecoder.writeCountSinceVersion() ? message.writeCount() : 0;
        version = message.actingVersion();
        rules = version >= GameStateDecoder.featureLevelSinceVersion() ? message.featureLevel() : 0;
        tickZeroMs = Math.max(0, message.tickZeroMs());
        hasRoom = version >= GameStateDecoder.labelSinceVersion();
        origin = MessageConverter.origin(
            message.matchId(), message.queue(), message.code(), message.isUnlisted(), message.area());
        isLocked = message.isLocked() == BooleanType.TRUE;
        hasResult = message.hasResult() == BooleanType.TRUE;
        players = new Player[message.seatsMax()];
        areDisconnected = new boolean[message.seatsMax()];

        message.attributes().forEach((it) -> attributes.put((int)it.number(), it.value()));
        GameParameters all = GameParameters.NONE;
        for (final GameStateDecoder.ParameterAttributesDecoder it : message.parameterAttributes())
        {
            all = MessageConverter.with(all, it.name(), it.value(), it.kindRaw());
        }
        message.timers().forEach((it) -> timers.set(it.timer(), it.dueTick(), it.period()));
        if (hasPlayers)
        {
            message.players().forEach((it) -> seat(it, accounts));
        }
        else
        {
            Arrays.fill(players, new Player(0, "unknown"));
        }
        snapshot = new UnsafeBuffer(
            message.buffer(), message.limit() + GameStateDecoder.stateHeaderLength(), message.stateLength());
        message.skipState();
        final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
        message.wrapParameters(bytes);
        parameters = all.withBytes(bytes, 0, bytes.capacity());
        message.wrapLabel(label);
        message.wrapRandomKey(randomKey);
    }

    private void seat(final GameStateDecoder.PlayersDecoder it, final CapturedAccounts accounts)
    {
        final UnsafeBuffer joinData = new UnsafeBuffer(0, 0);
        final int seat = it.seat();
        final String name = it.name();
        it.wrapJoinData(joinData);
        final UnsafeBuffer ticket = new UnsafeBuffer(0, 0);
        it.wrapTicket(ticket);
        final Player player = MessageConverter.player(it.userId(), name, it.partyId(), it.team(), joinData)
            .withAccount(accounts.account(seat, it.accountId(), it.loadId()))
            .withArrival(MessageConverter.arrival(it.arrival()))
            .withGuild(MessageConverter.guild(it.guildId(), it.guildRank()))
            .withTicket(TicketConverter.fromJournal(ticket));
        if (seat == RoomLimits.SPECTATOR_SEAT)
        {
            spectators.put(it.spectator(), player);
        }
        else
        {
            players[seat] = player;
            changedDocuments.put(seat, new ArrayList<>(accounts.changes(seat, it.loadId())));
            areDisconnected[seat] = it.isAway() != 0;
        }
    }

    /**
     * Creates a game that continues from this state.
     *
     * @param bytes the snapshot to restore: {@link #snapshot}, or one of another game.
     * @return null when the game throws.
     */
    GameRunner restored(final GameType type, final DirectBuffer bytes, final GameListener listener)
    {
        final GameSetup setup = new GameSetup(type, new AttributeSchema(type), players.length, 0, parameters, origin);
        final PreparedGame prepared = new PreparedGame(setup);
        prepared.load();
        if (prepared.failure() != null)
        {
            return null;
        }
        final GameRunner runner = new GameRunner(setup, prepared.game(), listener);
        return restore(runner, bytes) ? runner : null;
    }

    /** Starts a new game from this state. Returns false if the game throws. */
    boolean restore(final GameRunner runner, final DirectBuffer bytes)
    {
        // The start of a game may depend on its rules, and the key tells the oldest rules apart.
        runner.setRules(rules);
        runner.stage().random().useKey(randomKey);
        runner.setClock(tickZeroMs);
        runner.init();
        restoreHostsPart(runner);
        runner.restore(bytes, 0, bytes.capacity());
        return runner.failure() == null;
    }

    private void restoreHostsPart(final GameRunner runner)
    {
        runner.advance(tick);
        runner.stage().random().restore(random);
        runner.timers().restore(timers);
        runner.restoreWrites(writeCount);
        for (int seat = 0; seat < players.length; seat++)
        {
            runner.restoreSeat(seat, players[seat], areDisconnected[seat]);
        }
        changedDocuments.forEach(runner::restoreDocuments);
        spectators.forEach(
            (number, player) -> runner.restoreSeat(CallReplayer.placeOfSpectator(runner, number), player, false));
        runner.room().restore(isLocked, origin.isUnlisted(), label);
        runner.restoreResult(hasResult);
        final InstanceDescription description = runner.stage().description();
        description.restore(tags);
        attributes.forEach((number, value) ->
        {
            if (number < description.schema().attributes().size())
            {
                MessageConverter.restore(description, number, value);
            }
        });
    }
}

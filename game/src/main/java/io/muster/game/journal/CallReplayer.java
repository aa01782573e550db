package io.muster.game.journal;

import io.muster.codecs.GameAskedDecoder;
import io.muster.codecs.GameAwayDecoder;
import io.muster.codecs.GameBackDecoder;
import io.muster.codecs.GameBalanceChangedDecoder;
import io.muster.codecs.GameBegunDecoder;
import io.muster.codecs.GameClockSetDecoder;
import io.muster.codecs.GameDocumentChangedDecoder;
import io.muster.codecs.GameDrainingDecoder;
import io.muster.codecs.GameHandOverDecoder;
import io.muster.codecs.GameInputDecoder;
import io.muster.codecs.GameJoinedDecoder;
import io.muster.codecs.GameLeftDecoder;
import io.muster.codecs.GameTerminatedDecoder;
import io.muster.codecs.GameTickedDecoder;
import io.muster.codecs.GameTimerDecoder;
import io.muster.codecs.GameWrittenDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.seat.RoomLimits;
import io.muster.game.AttributeSchema;
import io.muster.game.BalanceChange;
import io.muster.game.Destination;
import io.muster.game.DocumentChange;
import io.muster.game.GameParameters;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.WriteOutcome;
import io.muster.game.guard.GameThread;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import io.muster.game.runner.PreparedGame;
import io.muster.game.runner.Timers;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static io.muster.game.journal.JournalException.Reason.FOREIGN;
import static io.muster.game.journal.JournalException.Reason.GAME_UNKNOWN;

/**
 * Repeats the calls of a journal in order. Each method returns a description of the difference from the live run, or
 * null.
 */
final class CallReplayer
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GameBegunDecoder begun = new GameBegunDecoder();
    private final GameAskedDecoder joinAttempt = new GameAskedDecoder();
    private final GameJoinedDecoder joined = new GameJoinedDecoder();
    private final GameLeftDecoder left = new GameLeftDecoder();
    private final GameAwayDecoder away = new GameAwayDecoder();
    private final GameBackDecoder back = new GameBackDecoder();
    private final GameInputDecoder input = new GameInputDecoder();
    private final GameWrittenDecoder written = new GameWrittenDecoder();
    private final GameTimerDecoder timer = new GameTimerDecoder();
    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer ticket = new UnsafeBuffer(0, 0);
    private final Collection<GameType> types;
    private final OutputVerifier outputs;
    private final CapturedAccounts accounts;
    private final Consumer<String> storeSteps;
    private int lastId;
    private GameType type;
    private GameRunner runner;
    private Throwable loadFailure;
    private Boolean isGranted;
    private String lastCall = "none";
    private long count;

    /** @param storeSteps receives a description of each loaded account and of each outcome. */
    CallReplayer(
        final Collection<GameType> types,
        final OutputVerifier outputs,
        final CapturedAccounts accounts,
        final Consumer<String> storeSteps)
    {
        this.accounts = accounts;
        this.storeSteps = storeSteps;
        this.types = types;
        this.outputs = outputs;
    }

    /** Repeats the call that a message describes, in a tick. */
    String replay(final DirectBuffer buffer, final int offset, final long tick)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        begin(templateId, tick);
        return switch (templateId)
        {
            case GameBegunDecoder.TEMPLATE_ID -> on(begun.wrapAndApplyHeader(buffer, offset, header));
            case GameAskedDecoder.TEMPLATE_ID -> on(joinAttempt.wrapAndApplyHeader(buffer, offset, header));
            case GameJoinedDecoder.TEMPLATE_ID -> on(joined.wrapAndApplyHeader(buffer, offset, header));
            case GameLeftDecoder.TEMPLATE_ID -> on(left.wrapAndApplyHeader(buffer, offset, header));
            case GameHandOverDecoder.TEMPLATE_ID ->
                on(new GameHandOverDecoder().wrapAndApplyHeader(buffer, offset, header));
            case GameAwayDecoder.TEMPLATE_ID -> on(away.wrapAndApplyHeader(buffer, offset, header));
            case GameBackDecoder.TEMPLATE_ID -> on(back.wrapAndApplyHeader(buffer, offset, header));
            case GameInputDecoder.TEMPLATE_ID -> on(input.wrapAndApplyHeader(buffer, offset, header));
            case GameWrittenDecoder.TEMPLATE_ID -> on(written.wrapAndApplyHeader(buffer, offset, header));
            case GameBalanceChangedDecoder.TEMPLATE_ID ->
                on(new GameBalanceChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case GameDocumentChangedDecoder.TEMPLATE_ID ->
                on(new GameDocumentChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case GameTimerDecoder.TEMPLATE_ID -> on(timer.wrapAndApplyHeader(buffer, offset, header));
            case GameTickedDecoder.TEMPLATE_ID -> tick();
            case GameClockSetDecoder.TEMPLATE_ID -> call("correction of the clock", () ->
                runner.setClock(new GameClockSetDecoder().wrapAndApplyHeader(buffer, offset, header).tickZeroMs()));
            case GameDrainingDecoder.TEMPLATE_ID -> call("nodeStopping", runner::nodeStopping);
            case GameTerminatedDecoder.TEMPLATE_ID -> call("terminate", runner::terminate);
            default -> throw new JournalException(FOREIGN, "message " + templateId + " does not belong to a journal");
        };
    }

    /** Counts a call that is about to be made, and gives it its tick and its budget. */
    void begin(final int templateId, final long tick)
    {
        if (runner != null)
        {
            runner.advance(tick);
        }
        count++;
        lastId = templateId;
        GameThread.beginStep();
    }

    /** Returns the actions of the call that has just been made. The answer to an attempt to join is one. */
    List<ReplayedAction> actions()
    {
        return Stream.concat(outputs.actions(), Stream.ofNullable(isGranted).map((it) ->
            new ReplayedAction("answer", 0, 0, new byte[0], it ? "accepted" : "declined"))).toList();
    }

    /**
     * Completes the previous call, of which all recorded actions have been compared.
     *
     * @param nextId   the template of the next message.
     * @param nextTick its tick.
     */
    String finishCall(final int nextId, final long nextTick)
    {
        final boolean wasGranted = nextId == GameJoinedDecoder.TEMPLATE_ID;
        String difference = outputs.unexpectedOutput();
        if (difference == null && outputs.thrown() != null)
        {
            difference = "live: no exception, replay: threw " + outputs.thrown();
        }
        if (difference == null && isGranted != null && isGranted != wasGranted)
        {
            difference = wasGranted ? "live: the player was accepted, replay: declined" :
                "live: the player was declined, replay: accepted";
        }
        isGranted = null;
        outputs.clear();
        // A node frees a released seat after the whole tick, and after the join that follows an attempt.
        // The journal has the leave of a released player as a call of its own.
        if (runner != null && !wasGranted && !(nextId == GameLeftDecoder.TEMPLATE_ID && runner.leavesAfterRelease()) &&
            !(isBeforeUpdate(lastId) && runner.stage().tick() == nextTick &&
            (isBeforeUpdate(nextId) || nextId == GameTickedDecoder.TEMPLATE_ID)))
        {
            runner.vacateSeats();
        }
        return difference;
    }

    /** Compares the answer for a member of a group, which the next call does not tell. */
    String compareMemberAccepted()
    {
        final boolean isAccepted = Boolean.TRUE.equals(isGranted);
        isGranted = null;
        return isAccepted ? null : "live: the player was accepted, replay: declined";
    }

    private static boolean isBeforeUpdate(final int templateId)
    {
        return templateId == GameInputDecoder.TEMPLATE_ID || templateId == GameWrittenDecoder.TEMPLATE_ID ||
            templateId == GameBalanceChangedDecoder.TEMPLATE_ID || templateId == GameTimerDecoder.TEMPLATE_ID ||
            templateId == GameDocumentChangedDecoder.TEMPLATE_ID;
    }

    /** Restores the game from a captured state. */
    String restore(final String gameType, final CapturedState state)
    {
        lastCall = "restore";
        outputs.start(state.players.length, state.version);
        type = typeOf(gameType);
        runner = state.restored(type, state.snapshot, outputs);
        outputs.clear();
        return runner == null ? "live: no exception, replay: the restore threw" : null;
    }

    private String on(final GameBegunDecoder message)
    {
        lastCall = "init";
        outputs.start(message.seatsMax(), message.actingVersion());
        type = typeOf(message.gameType());
        final boolean hasParameters = message.actingVersion() >= GameBegunDecoder.parametersSinceVersion();
        final long loadedChecksum = hasParameters ? message.loadedChecksum() : 0;
        GameParameters parameters = GameParameters.NONE;
        for (final GameBegunDecoder.ParameterAttributesDecoder it : message.parameterAttributes())
        {
            parameters = MessageConverter.with(parameters, it.name(), it.value(), it.kindRaw());
        }
        message.wrapParameters(bytes);
        final GameSetup setup = new GameSetup(type, new AttributeSchema(type), message.seatsMax(), message.seed(),
            parameters.withBytes(bytes, 0, bytes.capacity()),
            MessageConverter.origin(
                message.matchId(), message.queue(), message.code(), message.isUnlisted(), message.area()));

        final PreparedGame prepared = new PreparedGame(setup, outputs.log);
        prepared.load();
        loadFailure = prepared.failure();
        if (loadFailure != null)
        {
            return "live: created and loaded, replay: threw " + loadFailure;
        }
        runner = new GameRunner(setup, prepared.game(), outputs);
        message.wrapRandomKey(bytes);
        runner.stage().random().useKey(bytes);
        runner.setRules(
            message.actingVersion() >= GameBegunDecoder.featureLevelSinceVersion() ? message.featureLevel() : 0);
        runner.setClock(Math.max(0, message.tickZeroMs()));
        runner.init();
        return prepared.checksum() == loadedChecksum ? null :
            "live: loaded data with checksum " + loadedChecksum + ", replay: " + prepared.checksum();
    }

    private String on(final GameAskedDecoder message)
    {
        final int seat = placeOf(message.seat(), message.spectator());
        final String name = message.name();
        message.wrapJoinData(bytes);
        message.wrapTicket(ticket);
        final boolean hasUser = message.actingVersion() >= GameAskedDecoder.userIdSinceVersion();
        final Player player = MessageConverter.player(
            hasUser ? message.userId() : 0, name, message.partyId(), message.team(), bytes)
            .withAccount(accounts.account(seat, message.accountId(), message.loadId()))
            .withArrival(MessageConverter.arrival(message.arrival()))
            .withGuild(MessageConverter.guild(message.guildId(), message.guildRank()))
            .withTicket(TicketConverter.fromJournal(ticket));
        if (player.hasAccount() && type.usesStore() && !runner.isSpectator(seat))
        {
            storeSteps.accept("loaded account " + player.accountId() + " of " + name + ": balances " +
                player.account().balances() + ", documents " + player.account().documents().stream()
                .map((it) -> it.collection() + "/" + it.name() + " (version " + it.version() + ")").toList());
        }
        return call(runner.isSpectator(seat) ? "spectateAttempt of " + name :
            "joinAttempt of " + name + " for seat " + seat,
            () -> isGranted = runner.joinAttempt(seat, player));
    }

    private String on(final GameJoinedDecoder message)
    {
        final int seat = placeOf(message.seat(), message.spectator());
        final String name = message.name();
        message.wrapJoinData(bytes);
        message.wrapTicket(ticket);
        final Player player = MessageConverter.player(
            message.userId(), name, message.partyId(), message.team(), bytes)
            .withAccount(accounts.account(seat, message.accountId(), message.loadId()))
            .withArrival(MessageConverter.arrival(message.arrival()))
            .withGuild(MessageConverter.guild(message.guildId(), message.guildRank()))
            .withTicket(TicketConverter.fromJournal(ticket));
        return call(runner.isSpectator(seat) ? "spectatorJoined of " + name : "join of " + name + " in seat " + seat,
            () -> runner.join(seat, player));
    }

    private String on(final GameLeftDecoder message)
    {
        final LeaveReason reason = message.reasonRaw() == SeatReason.REMOVED_BY_GAME.value() ?
            LeaveReason.RELEASED : MessageConverter.reason(message.reasonRaw());
        final int place = placeOf(message.seat(), message.spectator());
        return call(runner.isSpectator(place) ? "spectatorLeft of spectator " + message.spectator() :
            "leave of seat " + place + ", " + reason,
            () -> runner.leave(place, reason));
    }

    private int placeOf(final int seat, final int spectator)
    {
        return seat == RoomLimits.SPECTATOR_SEAT ? placeOfSpectator(runner, spectator) : seat;
    }

    /** @throws JournalException when the game type has been changed to allow fewer spectators. */
    static int placeOfSpectator(final GameRunner runner, final int spectator)
    {
        final GameType type = runner.setup().type();
        if (spectator >= type.spectatorsMax())
        {
            throw new JournalException(GAME_UNKNOWN, "the instance had spectator " + spectator + ", but this version " +
                "of the game " + type.name() + " allows " + type.spectatorsMax() + " spectators");
        }
        return runner.setup().seatsMax() + spectator;
    }

    private String on(final GameHandOverDecoder message)
    {
        final Destination to = MessageConverter.destination(message.toArea(), message.toInstanceId());
        return message.code() == RefusalCode.NONE ?
            call("handOver of seat " + message.seat(), () -> runner.handOver(message.seat(), to)) :
            call("transferRefused of seat " + message.seat(),
                () -> runner.transferRefused(message.seat(), to, message.code().name()));
    }

    private String on(final GameAwayDecoder message)
    {
        return call("disconnect of seat " + message.seat(), () -> runner.disconnect(message.seat()));
    }

    private String on(final GameBackDecoder message)
    {
        return call("reconnect of seat " + message.seat(), () -> runner.reconnect(message.seat()));
    }

    private String on(final GameInputDecoder message)
    {
        final int length = message.payloadLength();
        final int offset = message.limit() + GameInputDecoder.payloadHeaderLength();
        return call("input of seat " + message.seat() + ", " + length + " bytes",
            () -> runner.input(message.seat(), message.buffer(), offset, length));
    }

    private String on(final GameWrittenDecoder message)
    {
        final Map<String, Long> balances = new HashMap<>();
        message.balances().forEach((it) -> balances.put(it.asset(), it.amount()));
        final WriteOutcome outcome = new WriteOutcome(
            message.number(), message.accountId(), MessageConverter.cause(message.code()), message.version(), balances);
        final String call = "outcome of write " + outcome.number();
        storeSteps.accept(call + ": " + (outcome.isStored() ? "stored" : outcome.cause()) +
            (balances.isEmpty() ? "" : ", balances " + outcome.balances()));
        return call(call, () -> runner.replayOutcome(message.seat(), outcome));
    }

    private String on(final GameBalanceChangedDecoder message)
    {
        final BalanceChange change =
            new BalanceChange(message.asset(), message.delta(), message.balance(), message.reason());
        final String call = "balanceChanged of seat " + message.seat();
        storeSteps.accept(call + ": " + change.asset() + " by " + change.delta() + " to " + change.balance() +
            " (" + change.reason() + ")");
        return call(call, () -> runner.balanceChanged(message.seat(), change));
    }

    private String on(final GameDocumentChangedDecoder message)
    {
        final DocumentChange change = MessageConverter.documentChange(
            message.collection(), message.name(), message.version(), message::wrapContents);
        final String call = "documentChanged of seat " + message.seat();
        storeSteps.accept(call + ": " + change.collection() + "/" + change.name() +
            (change.document() == null ? " (deleted)" : " (version " + change.version() + ")"));
        return call(call, () -> runner.documentChanged(message.seat(), change));
    }

    private String on(final GameTimerDecoder message)
    {
        final int due = runner.dueTimer();
        if (due != message.timer())
        {
            lastCall = "timer " + message.timer();
            return "live: timer " + message.timer() + " was due, replay: " +
                (due == Timers.NONE ? "none" : "timer " + due);
        }
        return call("timer " + due, () -> runner.callTimer(due));
    }

    private String tick()
    {
        final int due = runner.dueTimer();
        call("tick", runner::runTick);
        return due == Timers.NONE ? null : "live: no timer was due, replay: timer " + due;
    }

    private String call(final String newCall, final Runnable method)
    {
        lastCall = newCall;
        method.run();
        return null;
    }

    private GameType typeOf(final String name)
    {
        return types.stream().filter((it) -> it.name().equals(name)).findFirst().orElseThrow(() ->
            new JournalException(
                GAME_UNKNOWN, "the instance runs the game " + name + ", which is not on the class path"));
    }

    /** Returns the type of the game, or null before its first call. */
    GameType type()
    {
        return type;
    }

    /** Returns the runner of the game, or null before its first call. */
    GameRunner runner()
    {
        return runner;
    }

    /** Returns what the game threw in a call, or when it was created or loaded; or null. */
    Throwable failure()
    {
        return runner == null ? loadFailure : runner.failure();
    }

    /** Returns the number of calls made. */
    long count()
    {
        return count;
    }

    /** Sets the description of a call that the caller makes itself. */
    void setLastCall(final String call)
    {
        lastCall = call;
    }

    /** Returns a description of the last call. */
    String lastCall()
    {
        return lastCall;
    }
}

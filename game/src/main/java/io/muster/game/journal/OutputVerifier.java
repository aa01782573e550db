package io.muster.game.journal;

import io.muster.codecs.GameRankedDecoder;
import io.muster.codecs.GameRecordedDecoder;
import io.muster.codecs.GameScoredDecoder;
import io.muster.codecs.GameStateDecoder;
import io.muster.codecs.GameTransferredDecoder;
import io.muster.codecs.Keyword;
import io.muster.game.Destination;
import io.muster.game.GameEvent;
import io.muster.game.TransferTarget;
import io.muster.game.WriteOutcome;
import io.muster.game.guard.StepStopped;
import io.muster.game.runner.GameListener;
import io.muster.game.runner.GameLog;
import io.muster.game.runner.GameWrite;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the actions of a game in a replay with those of the live run. It queues the actions of a call until the
 * journal has returned the recorded ones.
 */
final class OutputVerifier implements GameListener
{
    private enum Kind
    {
        EVENT, STATE, RELEASED, DECLINED, RECORDED, RESULT, SCORE, ENDED, WRITE, TRANSFER
    }

    /** @param detail compared as a whole: a write, the text of a release or a refusal, or the ranks of a result. */
    private record Output(Kind kind, int seat, int key, DirectBuffer payload, Object detail)
    {
        Output(final Kind kind, final int seat, final int key, final DirectBuffer payload)
        {
            this(kind, seat, key, payload, null);
        }

        Output(final RecordedWrite write)
        {
            this(Kind.WRITE, 0, 0, EMPTY, write);
        }

        Output(final Kind kind, final int seat, final String text)
        {
            this(kind, seat, 0, EMPTY, text);
        }

        boolean isLike(final Output other)
        {
            return kind == other.kind && seat == other.seat && key == other.key &&
                payload.capacity() == other.payload.capacity() && Objects.equals(detail, other.detail);
        }

        String describe(final int seatsMax)
        {
            final String to =
                seat == ALL_SEATS ? "all seats" : seat < seatsMax ? "seat " + seat : "spectator " + (seat - seatsMax);
            return switch (kind)
            {
                case EVENT -> "an event of " + payload.capacity() + " bytes to " + to;
                case STATE -> "a state of " + payload.capacity() + " bytes with key " + key + " to " + to;
                case RELEASED -> "the release of " + to + ("".equals(detail) ? "" : " with \"" + detail + '"');
                case DECLINED -> "a refusal with \"" + detail + '"';
                case RECORDED -> "the recorded event " + detail;
                case RESULT -> "the result " + detail;
                case SCORE -> "the score " + detail;
                case ENDED -> "the end of the game";
                case WRITE -> detail.toString();
                case TRANSFER -> detail instanceof String ? "the transfer of " + detail : NOWHERE.equals(detail) ?
                    "the hand-over of " + to + " with " + payload.capacity() + " bytes" :
                    "the transfer of " + to + " to " + detail;
            };
        }
    }

    static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    /** Stands for the destination of a hand-over, which the game does not choose. */
    static final Destination NOWHERE = Destination.instance(0);

    private final Deque<Output> outputs = new ArrayDeque<>();
    private Throwable thrown;
    private boolean comparesResults;
    private int seatsMax;

    GameLog log = GameLog.MUTED;

    /**
     * Prepares for the calls of an instance.
     *
     * @param version of the journal's schema. Before version 5 a journal has neither results nor recorded events.
     */
    void start(final int newSeatsMax, final int version)
    {
        seatsMax = newSeatsMax;
        comparesResults = version >= GameStateDecoder.hasResultSinceVersion();
    }

    /** Discards the actions of the last call. */
    void clear()
    {
        outputs.clear();
        thrown = null;
    }

    /** Returns the actions of the last call that have not been compared. */
    Stream<ReplayedAction> actions()
    {
        return outputs.stream().map((it) ->
        {
            final byte[] bytes = new byte[it.payload.capacity()];
            it.payload.getBytes(0, bytes);
            final String kind = it.kind == Kind.RELEASED ? "release" :
                it.kind == Kind.ENDED ? "end" : it.kind.name().toLowerCase(Locale.ROOT);
            return new ReplayedAction(kind, it.seat, it.key, bytes, it.describe(seatsMax));
        });
    }

    /** Returns the exception of the last call, or null. */
    Throwable thrown()
    {
        return thrown;
    }

    /** Compares a recorded event. Returns a description of the difference, or null; so do the methods below. */
    String compareSent(final int seat, final DirectBuffer payload)
    {
        return compare(new Output(Kind.EVENT, seat, 0, payload));
    }

    String compareStateSent(final int seat, final int key, final DirectBuffer payload)
    {
        return compare(new Output(Kind.STATE, seat, key, payload));
    }

    String compareWrite(final RecordedWrite write)
    {
        return compare(new Output(write));
    }

    String compareScore(final GameScoredDecoder message)
    {
        return compare(
            scoreOf(Keyword.text(message.board()), message.accountId(), message.value(), message.subValue()));
    }

    private static Output scoreOf(final String board, final long accountId, final long value, final int subValue)
    {
        return new Output(Kind.SCORE, 0, value + "/" + subValue + " on " + board + " for account " + accountId);
    }

    String compareReleased(final int seat, final String text)
    {
        return compare(new Output(Kind.RELEASED, seat, text));
    }

    String compareTransfer(final GameTransferredDecoder message)
    {
        final UnsafeBuffer state = new UnsafeBuffer(0, 0);
        message.wrapState(state);
        return compare(new Output(Kind.TRANSFER, message.seat(), 0, state,
            MessageConverter.destination(message.toArea(), message.toInstanceId())));
    }

    String compareGroup(final String request)
    {
        return compare(new Output(Kind.TRANSFER, 0, request));
    }

    String compareDeclined(final String text)
    {
        return compare(new Output(Kind.DECLINED, 0, text));
    }

    String compareResult(final GameRankedDecoder message)
    {
        final List<String> ranks = new ArrayList<>();
        message.ranks().forEach((it) -> ranks.add(rankOf(it.userId(), it.rank())));
        return compare(new Output(Kind.RESULT, 0, ranks.toString()));
    }

    private static String rankOf(final long userId, final int rank)
    {
        return (userId == 0 ? "" : "user " + userId + ": ") + rank;
    }

    String compareRecorded(final GameRecordedDecoder message)
    {
        return compare(recorded(message.name(), message.userId(), message.fields()));
    }

    private static Output recorded(final String name, final long userId, final CharSequence fields)
    {
        return new Output(Kind.RECORDED, 0, name + (userId == 0 ? " " : " of user " + userId + " ") + fields);
    }

    String compareEnded()
    {
        return compare(new Output(Kind.ENDED, 0, 0, EMPTY));
    }

    /** Compares an exception by its class only, since its message may contain addresses and times. */
    String compareThrown(final String live)
    {
        final Throwable replayed = thrown;
        thrown = null;
        if (replayed instanceof StepStopped)
        {
            outputs.clear();
        }
        if (replayed == null)
        {
            return "live: threw " + live + ", replay: no exception";
        }
        // The size of the heap decides if a step that fills it is stopped, or is refused an array.
        final String liveClass = live.split(":", 2)[0];
        return liveClass.equals(replayed.getClass().getName()) ||
            liveClass.equals(StepStopped.class.getName()) && StepStopped.isCostly(replayed) ? null :
            "live: threw " + live + ", replay: threw " + replayed;
    }

    /** Returns a description of an action that the live run did not have, or null. */
    String unexpectedOutput()
    {
        return outputs.isEmpty() ? null : "live: no further output, replay: " + outputs.peek().describe(seatsMax);
    }

    /** An endless step is stopped at another point in each run, so the number of its actions does not count. */
    private String compare(final Output live)
    {
        final Output replayed = outputs.poll();
        if (replayed == null)
        {
            return thrown instanceof StepStopped ? null :
                "live: " + live.describe(seatsMax) + ", replay: no further output";
        }
        if (!replayed.isLike(live))
        {
            return "live: " + live.describe(seatsMax) + ", replay: " + replayed.describe(seatsMax);
        }
        final int offset = ByteComparison.firstDifference(live.payload, replayed.payload);
        return offset < 0 ? null :
            live.describe(seatsMax) + ", " + ByteComparison.difference(offset, live.payload, replayed.payload);
    }

    @Override
    public GameLog log()
    {
        return log;
    }

    @Override
    public void onEventSent(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        outputs.add(new Output(Kind.EVENT, seat, 0, copyOf(payload, offset, length)));
    }

    @Override
    public void onStateSent(
        final int seat, final int key, final DirectBuffer payload, final int offset, final int length)
    {
        outputs.add(new Output(Kind.STATE, seat, key, copyOf(payload, offset, length)));
    }

    @Override
    public void onWrite(final GameWrite write)
    {
        outputs.add(new Output(RecordedWrite.of(write, WriteOutcome.Cause.NONE)));
    }

    @Override
    public void onWriteRefused(final GameWrite write, final WriteOutcome.Cause cause)
    {
        outputs.add(new Output(RecordedWrite.of(write, cause)));
    }

    @Override
    public void onScore(final String board, final long accountId, final long value, final int subValue)
    {
        outputs.add(scoreOf(board, accountId, value, subValue));
    }

    @Override
    public void onSeatReleased(final int seat)
    {
        onSeatReleased(seat, "");
    }

    @Override
    public void onSeatReleased(final int seat, final String text)
    {
        outputs.add(new Output(Kind.RELEASED, seat, text));
    }

    @Override
    public void onTransferAsked(final int seat, final Destination destination)
    {
        outputs.add(new Output(Kind.TRANSFER, seat, 0, EMPTY, destination));
    }

    @Override
    public void onGroupAsked(final int[] seats, final boolean isParty, final TransferTarget target)
    {
        outputs.add(new Output(Kind.TRANSFER, 0, MessageConverter.describeGroup(seats, isParty, target)));
    }

    @Override
    public void onHandedOver(final int seat, final DirectBuffer state)
    {
        outputs.add(new Output(Kind.TRANSFER, seat, 0, state, NOWHERE));
    }

    @Override
    public void onDeclined(final String text)
    {
        outputs.add(new Output(Kind.DECLINED, 0, text));
    }

    @Override
    public void onResult(final int[] ranks)
    {
        onResult(new long[ranks.length], ranks);
    }

    @Override
    public void onResult(final long[] userIds, final int[] ranks)
    {
        if (comparesResults)
        {
            outputs.add(new Output(Kind.RESULT, 0,
                IntStream.range(0, ranks.length).mapToObj((i) -> rankOf(userIds[i], ranks[i])).toList().toString()));
        }
    }

    @Override
    public void onRecorded(final GameEvent event)
    {
        if (comparesResults)
        {
            outputs.add(recorded(event.name(), event.userId(), event.fields()));
        }
    }

    @Override
    public void onEnded()
    {
        outputs.add(new Output(Kind.ENDED, 0, 0, EMPTY));
    }

    @Override
    public void onSeatVacated(final int seat)
    {
        // Follows from an action of the game that has been compared.
    }

    @Override
    public void onFailed(final Throwable failure)
    {
        thrown = failure;
    }

    private static DirectBuffer copyOf(final DirectBuffer payload, final int offset, final int length)
    {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, payload, offset, length);
        return copy;
    }
}

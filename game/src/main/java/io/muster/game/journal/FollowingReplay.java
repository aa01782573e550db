package io.muster.game.journal;

import io.muster.codecs.GameInputDecoder;
import io.muster.codecs.GameStateDecoder;
import io.muster.codecs.GameTimerDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.Timers;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Makes the calls of a {@link JournalReplay} with another version of the game, and compares nothing with the journal.
 * That version may have other bytes for its inputs, and other timers.
 */
public final class FollowingReplay
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GameInputDecoder input = new GameInputDecoder();
    private final JournalReplay leader;
    private final UnaryOperator<byte[]> translation;
    private final CallReplayer calls;

    /** @param translation gets each recorded input, and returns the input for this version. */
    public FollowingReplay(final JournalReplay leader, final GameType type, final UnaryOperator<byte[]> translation)
    {
        this.leader = leader;
        this.translation = translation;
        calls = new CallReplayer(List.of(type), new OutputVerifier(), leader.accounts(), (line) -> {});
    }

    /** Follows the message that the leader has just replayed. At a recorded timer it calls all timers that are due. */
    public void follow(final DirectBuffer buffer, final int offset)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        final GameRunner runner = calls.runner();
        if (!JournalReplay.isOutput(templateId))
        {
            calls.finishCall(templateId, leader.tick());
        }

        if (templateId == GameStateDecoder.TEMPLATE_ID && runner == null)
        {
            final GameStateDecoder state = new GameStateDecoder().wrapAndApplyHeader(buffer, offset, header);
            calls.restore(state.gameType(), new CapturedState(state, leader.accounts()));
        }
        else if (templateId == GameInputDecoder.TEMPLATE_ID)
        {
            final byte[] recorded = new byte[input.wrapAndApplyHeader(buffer, offset, header).payloadLength()];
            input.getPayload(recorded, 0, recorded.length);
            final byte[] payload = translation.apply(recorded);
            calls.begin(templateId, leader.tick());
            runner.input(input.seat(), new UnsafeBuffer(payload), 0, payload.length);
        }
        else if (templateId == GameTimerDecoder.TEMPLATE_ID)
        {
            calls.begin(templateId, leader.tick());
            for (int timer = runner.dueTimer(); timer != Timers.NONE; timer = runner.dueTimer())
            {
                runner.callTimer(timer);
            }
        }
        else if (JournalReplay.isCall(templateId))
        {
            calls.replay(buffer, offset, leader.tick());
        }
    }

    /** Returns the seat of the last input. */
    public int inputSeat()
    {
        return input.seat();
    }

    /** Returns the actions of the game, if the last message was a call. */
    public List<ReplayedAction> actions()
    {
        return calls.actions();
    }

    /** Returns the game, or null if it could not be created or restored. */
    public Game game()
    {
        return calls.runner() == null ? null : calls.runner().game();
    }

    /** Returns the exception that has ended the game, or null. */
    public Throwable failure()
    {
        return calls.failure();
    }
}

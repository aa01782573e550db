package io.muster.console.load;

import io.muster.bots.load.ScriptAction;
import io.muster.bots.load.ScriptStep;
import io.muster.client.request.InstanceOptions;
import io.muster.codecs.GameTypes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Builds the script of one user from its captured frames. Frames that were sent again count once. Seats are taken from
 * the replies, so a match and an instance whose creator is not in the capture can be repeated too.
 */
final class UserScript
{
    private static final int FOUND_MAX = 100;
    private static final byte[] NO_BYTES = {};
    private static final long NONE = -1;

    private final List<ScriptStep> steps = new ArrayList<>();
    private final Consumer<ScriptStep> onStep;
    private InstanceOptions options = InstanceOptions.DEFAULT;
    private byte[] joinData = NO_BYTES;
    private long requestedNs = NONE;
    private long atNs;
    private long frames;
    private long eventSeq;
    private long instanceId;
    private long inputSeq;

    UserScript(final long atNs, final Consumer<ScriptStep> onStep)
    {
        this.onStep = onStep;
        add(ScriptStep.of(atNs, ScriptAction.CONNECT));
    }

    UserScript at(final long newAtNs)
    {
        atNs = newAtNs;
        frames++;
        return this;
    }

    /** Records a login or a resume. */
    void onWelcome()
    {
        if (frames > 1)
        {
            add(ScriptStep.of(atNs, ScriptAction.CONNECT));
        }
    }

    /** Records a create, or a join with neither attributes nor parameters. */
    void onSeatRequested(
        final Map<String, String> words, final Map<String, Long> numbers, final byte[] parameters, final byte[] data)
    {
        options = InstanceOptions.DEFAULT.parameters(parameters).joinData(data);
        words.forEach((name, word) -> options = options.word(name, word));
        numbers.forEach((name, number) -> options = options.number(name, number));
        joinData = data;
        requestedNs = atNs;
    }

    /** @param isMatch true if the seat is no reply to a request. */
    void onSeatGranted(
        final long seq, final long grantedId, final String gameType, final int seatsMax, final boolean isMatch)
    {
        if (seq > eventSeq)
        {
            // The end of the last seat may be in the capture of another session node.
            onSeatClosed(seq, instanceId);
            if (isMatch || requestedNs == NONE)
            {
                onSeatRequested(Map.of(), Map.of(), NO_BYTES, NO_BYTES);
            }
            add(new ScriptStep(requestedNs, ScriptAction.SEAT, grantedId, gameType, options.seats(seatsMax), joinData));
            requestedNs = NONE;
            instanceId = grantedId;
            inputSeq = 0;
        }
    }

    /** Records the end of a seat, for any reason. */
    void onSeatClosed(final long seq, final long closedId)
    {
        if (seq > eventSeq && closedId == instanceId && instanceId != 0)
        {
            add(ScriptStep.of(atNs, ScriptAction.LEAVE));
            instanceId = 0;
        }
        eventSeq = Math.max(eventSeq, seq);
    }

    /** Records an input, if the capture has the start of its seat. */
    void onInput(final long toInstanceId, final long seq, final byte[] payload)
    {
        if (toInstanceId == instanceId && seq > inputSeq)
        {
            inputSeq = seq;
            add(ScriptStep.input(atNs, payload));
        }
    }

    /** @throws IllegalArgumentException if the game type is invalid. */
    void onFind(final String gameType, final int instancesMax)
    {
        GameTypes.bytesOf(gameType);
        final int limit = Math.max(1, Math.min(FOUND_MAX, instancesMax));
        add(new ScriptStep(atNs, ScriptAction.FIND, limit, gameType, null, null));
    }

    /** Records a query for the state of the user. */
    void onDescribe()
    {
        add(ScriptStep.of(atNs, ScriptAction.DESCRIBE));
    }

    /** Returns the script. The user logs out at the time of its last frame. */
    List<ScriptStep> finish()
    {
        steps.add(ScriptStep.of(atNs, ScriptAction.LOGOUT));
        return steps;
    }

    private void add(final ScriptStep step)
    {
        onStep.accept(step);
        steps.add(step);
    }
}

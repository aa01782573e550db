package io.muster.bots.load;

import io.muster.client.request.InstanceOptions;

import java.util.List;
import java.util.stream.Stream;

/**
 * One step in the script of a player.
 *
 * @param atNs     its due time, since the start of the run.
 * @param number   of SEAT: an id that is equal for all players of one instance. Of FIND: the maximum of results.
 * @param gameType of SEAT and FIND.
 * @param options  of SEAT, for the player that creates the instance.
 * @param bytes    of SEAT: the data of a player that joins. Of INPUT: the payload.
 */
public record ScriptStep(
    long atNs, ScriptAction action, long number, String gameType, InstanceOptions options, byte[] bytes)
{
    /** Returns a step without arguments. */
    public static ScriptStep of(final long atNs, final ScriptAction action)
    {
        return new ScriptStep(atNs, action, 0, null, null, null);
    }

    /** Returns the game of each seat in a script. */
    public static Stream<String> games(final List<ScriptStep> script)
    {
        return script.stream().filter((step) -> step.action == ScriptAction.SEAT).map(ScriptStep::gameType);
    }

    /** Returns a step that sends an input. */
    public static ScriptStep input(final long atNs, final byte[] payload)
    {
        return new ScriptStep(atNs, ScriptAction.INPUT, 0, null, null, payload);
    }
}

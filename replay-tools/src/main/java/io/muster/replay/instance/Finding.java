package io.muster.replay.instance;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.log.NodeLog;
import io.muster.replay.text.ValueText;

/**
 * The first thing that a new version does otherwise than the recorded one: it throws, or a value differs.
 *
 * @param step   in the journal, of the call or of one of its actions.
 * @param change null if the game threw.
 */
record Finding(long step, long tick, String call, ValueChange change, Throwable thrown)
{
    /** Returns the fields that a finding has in the report. */
    ObjectNode toJson()
    {
        final ObjectNode json = ChildProcess.JSON.createObjectNode().put("kind", thrown == null ? "differs" : "throws")
            .put("tick", tick).put("call", call).put("text", toString());
        return thrown == null ? json.put("field", change.field()).put("was", change.was()).put("now", change.now()) :
            json.put("exception", thrown.toString()).put("stackTrace", NodeLog.withTrace("", thrown).strip());
    }

    /** Returns one line. A call or an exception may quote a player. */
    @Override
    public String toString()
    {
        return ValueText.escaped("tick " + tick + ", " + call + ": " + (thrown != null ? "throws " + thrown :
            change.field() + " was " + change.was() + ", now " + change.now()));
    }
}

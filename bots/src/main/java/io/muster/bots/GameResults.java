package io.muster.bots;

import org.agrona.collections.LongHashSet;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The results of instances as reported by their players. All players of an instance must report the same result. Only
 * the latest instances are stored; the players of earlier ones have reported by then.
 */
final class GameResults
{
    private static final int INSTANCES_MAX = 65_536;

    private static final class ReportedResult
    {
        private final String result;
        private boolean isDisputed;

        private ReportedResult(final String result)
        {
            this.result = result;
        }
    }

    private final Map<Long, ReportedResult> byInstance = new LinkedHashMap<>()
    {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(final Map.Entry<Long, ReportedResult> eldest)
        {
            return size() > INSTANCES_MAX;
        }
    };
    private final LongHashSet lost = new LongHashSet();
    private long finished;
    private long disputed;
    private long confirmed;

    /** Handles the result that a player reports. */
    void onResult(final long instanceId, final String result)
    {
        final ReportedResult reported = byInstance.get(instanceId);
        if (reported == null)
        {
            byInstance.put(instanceId, new ReportedResult(result));
            finished++;
        }
        else if (reported.result.equals(result))
        {
            confirmed++;
        }
        else if (!reported.isDisputed)
        {
            reported.isDisputed = true;
            disputed++;
        }
    }

    /** Handles a seat that has closed because its instance was lost with a game node. */
    void onLost(final long instanceId)
    {
        lost.add(instanceId);
    }

    long lost()
    {
        return lost.size();
    }

    long finished()
    {
        return finished;
    }

    long disputed()
    {
        return disputed;
    }

    /** Returns the number of results that a second player has confirmed. Without any, agreement proves nothing. */
    long confirmed()
    {
        return confirmed;
    }
}

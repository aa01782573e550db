package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the instances that ask for a standby, and whose attempts to get one have failed for a while. */
final class LoneInstances
{
    /** Longer than the restart of another node takes. */
    static final long PATIENCE_MS = 60_000;
    /** Maximum number of records that are read. Further instances are not counted. */
    static final int ROWS_MAX = 1_000;

    private Map<Long, Long> sinceMs = Map.of();

    /** Returns the ids by the last cause. @param failed rows of the table {@code standbys} with a code. */
    Map<String, List<Long>> onReading(final List<ObjectNode> failed, final long nowMs)
    {
        final Map<Long, Long> before = sinceMs;
        final Map<String, List<Long>> byCode = new TreeMap<>();
        sinceMs = new HashMap<>();
        for (final ObjectNode row : failed)
        {
            final long id = row.path("id").asLong();
            if (row.path("wanted").asBoolean(true) && row.path("phase").asText().matches("alone|seeding"))
            {
                sinceMs.put(id, before.getOrDefault(id, nowMs));
                if (nowMs - sinceMs.get(id) >= PATIENCE_MS)
                {
                    byCode.computeIfAbsent(row.path("code").asText(), (code) -> new ArrayList<>()).add(id);
                }
            }
        }
        return byCode;
    }
}

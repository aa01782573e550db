package io.muster.admin.access;

import com.fasterxml.jackson.databind.node.ObjectNode;

import java.util.List;

/** The records of operations as a viewer may see them: without the names of people and tokens, and without values. */
public final class ViewedOperations
{
    private static final List<String> HIDDEN = List.of("by", "reason", "parameters", "cancelledBy", "key");

    private ViewedOperations()
    {
    }

    /** Changes a record, and returns it. The result of some kinds repeats their parameters. */
    public static ObjectNode hide(final ObjectNode row)
    {
        row.remove(HIDDEN);
        return row.path("kind").asText().matches("token|setting") ? row.put("phase", "") : row;
    }
}

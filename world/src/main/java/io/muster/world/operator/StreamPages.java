package io.muster.world.operator;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.world.stream.SinkThreads;

/** The command that shows the sinks of the event stream. */
public record StreamPages(SinkThreads stream)
{
    private static final ObjectMapper JSON = new ObjectMapper();

    public void addTo(final OperatorPages pages)
    {
        pages.addReport("/events/status", () -> JSON.createObjectNode().put("isShipping", stream.isShipping())
            .put("lost", stream.lostCount()).set("sinks", JSON.valueToTree(stream.status())));
    }
}

package io.muster.world.operator;

import io.muster.world.stream.SinkThreads;

import static io.muster.node.text.PlainJson.JSON;

/** The command that shows the sinks of the event stream. */
public record StreamPages(SinkThreads stream)
{
    public void addTo(final OperatorPages pages)
    {
        pages.addReport("/events/status", () -> JSON.createObjectNode().put("isShipping", stream.isShipping())
            .put("lost", stream.lostCount()).set("sinks", JSON.valueToTree(stream.status())));
    }
}

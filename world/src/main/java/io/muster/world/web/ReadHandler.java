package io.muster.world.web;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.CodedException;

import java.util.concurrent.CompletableFuture;

/** The code of one operation. It must not block, and refuses with a {@link CodedException}, at once or later. */
@FunctionalInterface
interface ReadHandler
{
    CompletableFuture<? extends JsonNode> read(ReadCall call);
}

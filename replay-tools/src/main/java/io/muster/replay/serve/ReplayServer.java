package io.muster.replay.serve;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.AccessToken;
import io.muster.node.status.HttpPageServer;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.replay.state.ReplayedMaster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;

/** Serves the replay page and its data: statistics of the log, and the state at a position. */
public final class ReplayServer implements AutoCloseable
{
    private static final String PAGE = "replay.html";
    private static final String JSON = "application/json";
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final AccessToken token = AccessToken.random();
    private final HttpPageServer pages;

    /** @throws CodedException PAGE_PORT_TAKEN. */
    public ReplayServer(final ReplayedMaster master, final int port)
    {
        final ReplayQueries queries = new ReplayQueries(master);
        pages = bound(port, token)
            .getPublic("/", (request) -> PageReply.of(200, "text/html; charset=utf-8", page()))
            .get("/log", (request) -> answer(request, (parameters) -> queries.log()))
            .get("/at", (request) -> answer(request, queries::at))
            .get("/find", (request) -> answer(request, queries::find))
            .get("/next", (request) -> answer(request, queries::next))
            .get("/before", (request) -> answer(request, queries::before))
            .start(() ->
            {
            });
    }

    private static HttpPageServer bound(final int port, final AccessToken token)
    {
        try
        {
            return new HttpPageServer("127.0.0.1", port, token);
        }
        catch (final CodedException ex)
        {
            throw ErrorCode.PAGE_PORT_TAKEN.exception("cannot listen at port " + port + ": " + ex.getMessage(), ex);
        }
    }

    /** Returns the address for a browser. The token is in the fragment, which browsers do not send to any server. */
    public String url()
    {
        return "http://127.0.0.1:" + pages.port() + "/#" + token.value();
    }

    private static String page() throws IOException
    {
        try (InputStream page = ReplayServer.class.getResourceAsStream(PAGE))
        {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Handles one request at a time, since the replayed master is not thread-safe. */
    private synchronized PageReply answer(final HttpPageServer.PageRequest request,
        final Function<Map<String, String>, ObjectNode> query) throws IOException
    {
        try
        {
            return new PageReply(200, JSON, MAPPER.writeValueAsBytes(query.apply(request.parameters())));
        }
        catch (final CodedException | NumberFormatException ex)
        {
            return new PageReply(400, JSON, MAPPER.writeValueAsBytes(
                MAPPER.createObjectNode().put("error", ex.getMessage())));
        }
    }

    @Override
    public void close()
    {
        pages.close();
    }
}

package io.muster.operations.join;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.operations.cluster.AdminClient;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.security.GeneralSecurityException;
import java.util.Map;

import static io.muster.node.text.PlainJson.JSON;

/** Exchanges a token for a grant. */
public final class JoinClient
{
    /** The path of the request, before the id of the token. */
    public static final String PATH = "/join/";

    private static final int CONNECT_TIMEOUT_MS = 10_000;
    private static final int REPLY_TIMEOUT_MS = 60_000;
    private static final int REPLY_BYTES_MAX = 1 << 20;

    private JoinClient()
    {
    }

    /**
     * @param keyPair of this machine. A repeated request must have the same.
     * @throws CodedException JOIN_UNREACHABLE, JOIN_TOKEN_INVALID, or the sealed refusal of the cluster.
     */
    public static JoinGrant join(final JoinToken token, final byte[] keyPair, final JoinRequest request)
    {
        final JoinSeal seal = new JoinSeal(token, keyPair);
        try
        {
            final HttpReply reply = HttpCaller.of(CONNECT_TIMEOUT_MS).withReplyTimeout(REPLY_TIMEOUT_MS)
                .withReplyBytesMax(REPLY_BYTES_MAX).send("http://" + token.address() + PATH + token.id(),
                    Map.of("Content-Type", "application/octet-stream"),
                    seal.sealRequest(JSON.writeValueAsBytes(request)));
            // Anybody could have sent this status, so no text of that reply is shown.
            if (reply.status() == HttpURLConnection.HTTP_FORBIDDEN)
            {
                throw ErrorCode.JOIN_TOKEN_INVALID.exception("the cluster at " + token.address() +
                    " does not know the token: it is mistyped, or the admin process has restarted");
            }

            return grantOf(JSON.readTree(seal.openReply(reply.body()).orElseThrow(() -> ErrorCode.JOIN_UNREACHABLE
                .exception("the reply from " + token.address() + " is not from the cluster that made the token"))));
        }
        catch (final IOException | GeneralSecurityException | IllegalArgumentException ex)
        {
            throw ErrorCode.JOIN_UNREACHABLE.exception("no reply from " + token.address() + " (" + ex + ")", ex);
        }
    }

    private static JoinGrant grantOf(final JsonNode reply) throws IOException
    {
        if (reply.has("code"))
        {
            final String code = reply.path("code").asText();
            final String detail = reply.path("detail").asText();
            throw AdminClient.errorOf(code, detail)
                .orElseGet(() -> ErrorCode.JOIN_REFUSED.exception(code + " " + detail));
        }

        return JSON.treeToValue(reply, JoinGrant.class);
    }
}

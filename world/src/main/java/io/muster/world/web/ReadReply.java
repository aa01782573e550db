package io.muster.world.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.muster.node.error.ErrorCode;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/** A reply of the read API. It does not change, so the cache shares it between requests. */
record ReadReply(int status, Map<String, String> headers, byte[] body)
{
    static final int OK = 200;
    static final String ETAG = "ETag";

    private static final int ETAG_BYTES = 12;

    /** The ETag is a hash of the body, so that all world nodes give the same one. */
    static ReadReply of(final JsonNode result)
    {
        final byte[] body = bytesOf(result);
        try
        {
            final byte[] hash = MessageDigest.getInstance("SHA-256").digest(body);
            return new ReadReply(OK, Map.of("Content-Type", "application/json",
                ETAG, "\"" + HexFormat.of().formatHex(hash, 0, ETAG_BYTES) + "\""), body);
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException("this JVM has no SHA-256", ex);
        }
    }

    /** Returns a refusal in the form of RFC 9457. */
    static ReadReply problem(final int status, final ErrorCode error, final String detail)
    {
        return new ReadReply(status, Map.of("Content-Type", "application/problem+json", "Cache-Control", "no-store"),
            bytesOf(JsonNodeFactory.instance.objectNode().put("type", "about:blank").put("title", error.sentence())
            .put("status", status).put("code", error.code()).put("detail", detail)));
    }

    private static byte[] bytesOf(final JsonNode json)
    {
        return (json + "\n").getBytes(StandardCharsets.UTF_8);
    }

    ReadReply with(final String header, final String value)
    {
        final Map<String, String> more = new TreeMap<>(headers);
        more.put(header, value);
        return new ReadReply(status, more, body);
    }
}

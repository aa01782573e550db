package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;

import java.net.HttpURLConnection;

/** A reply. @param location the value of the header Location, or null. */
record ApiReply(int status, String body, String type, String location)
{
    private static final String JSON = "application/json";

    static ApiReply of(final JsonNode body)
    {
        return new ApiReply(HttpURLConnection.HTTP_OK, body.toPrettyString() + "\n", JSON, null);
    }

    /** Returns a reply about a new resource. @param status 201 if it exists, 202 if it is not complete yet. */
    static ApiReply created(final int status, final JsonNode body, final String location)
    {
        return new ApiReply(status, body.toPrettyString() + "\n", JSON, location);
    }
}

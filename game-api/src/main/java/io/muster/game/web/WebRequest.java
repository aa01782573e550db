package io.muster.game.web;

import java.util.List;
import java.util.stream.Stream;

/**
 * A request to a host that the operator has listed under a name. Each method returns a changed copy.
 * <pre>
 *   WebRequest.post("crm").path("players", name).query("season", "7").json(new Win(3))
 * </pre>
 * Segments and parameters are encoded, so a player's text cannot change the host or leave its place in the URL.
 *
 * @param method GET, POST, PUT or DELETE.
 * @param path   the segments that follow the URL of the host.
 * @param query  names and values in turn.
 * @param type   the Content-Type of the body.
 * @param body   a text, or a record that is sent as JSON.
 */
public record WebRequest(String method, String host, List<String> path, List<String> query, String type, Object body)
{
    private static WebRequest of(final String method, final String host)
    {
        return new WebRequest(method, host, List.of(), List.of(), "", "");
    }

    /** Returns a GET request. */
    public static WebRequest get(final String host)
    {
        return of("GET", host);
    }

    /** Returns a POST request. */
    public static WebRequest post(final String host)
    {
        return of("POST", host);
    }

    /** Returns a PUT request. */
    public static WebRequest put(final String host)
    {
        return of("PUT", host);
    }

    /** Returns a DELETE request. */
    public static WebRequest delete(final String host)
    {
        return of("DELETE", host);
    }

    /** Appends segments to the path. A slash within a segment is encoded. */
    public WebRequest path(final String... segments)
    {
        return new WebRequest(method, host, plus(path, segments), query, type, body);
    }

    /** Appends a parameter to the query. */
    public WebRequest query(final String name, final String value)
    {
        return new WebRequest(method, host, path, plus(query, name, value), type, body);
    }

    /** Sets the JSON of a record as the body. */
    public WebRequest json(final Record value)
    {
        return new WebRequest(method, host, path, query, "application/json", value);
    }

    /** Sets a text as the body, which is sent in UTF-8. */
    public WebRequest text(final String contentType, final String text)
    {
        return new WebRequest(method, host, path, query, contentType, text);
    }

    private static List<String> plus(final List<String> texts, final String... more)
    {
        return Stream.concat(texts.stream(), Stream.of(more)).toList();
    }
}

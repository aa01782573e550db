package io.muster.node.status;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the head and the body of one HTTP/1 request. Everything that is ambiguous or too long is rejected. */
final class RequestReader
{
    /** The first byte of a client of TLS. */
    static final int TLS_HANDSHAKE = 22;

    private static final int HEAD_BYTES_MAX = 16 << 10;
    private static final int LENGTH_DIGITS_MAX = 9;
    private static final String HEAD_END = "\r\n\r\n";
    private static final Pattern REQUEST_LINE = Pattern.compile("([A-Z]{1,16}) ([!-~]+) HTTP/1\\.[01]");
    private static final Pattern HEADER_LINE = Pattern.compile("([!#$%&'*+.^_`|~0-9A-Za-z-]+):[ \t]*(.*?)[ \t]*");

    private final InputStream input;
    private boolean isHead;
    private boolean isKeepingGet;

    RequestReader(final InputStream input)
    {
        this.input = input;
    }

    /** The request line and the headers; names of headers are in lower case. */
    record RequestHead(
        String method, String target, String path, Map<String, String> parameters, Map<String, String> headers)
    {
    }

    /** A request that is answered with a status and a sentence before any page sees it. */
    static final class BadRequestException extends IOException
    {
        private static final long serialVersionUID = 1L;

        BadRequestException(final String sentence)
        {
            super(sentence);
        }
    }

    /** @throws EOFException if the connection was closed before the head was complete. */
    RequestHead readHead() throws IOException
    {
        final String[] lines = headText().split("\r\n", -1);
        final Matcher first = REQUEST_LINE.matcher(lines[0]);
        if (!first.matches())
        {
            throw new BadRequestException("not an HTTP/1 request");
        }
        isHead = "HEAD".equals(first.group(1));
        final Map<String, String> headers = new HashMap<>();
        for (int i = 1; i < lines.length; i++)
        {
            final Matcher line = HEADER_LINE.matcher(lines[i]);
            if (!line.matches() || headers.put(line.group(1).toLowerCase(Locale.ROOT), line.group(2)) != null &&
                line.group(1).matches("(?i)host|content-length|authorization"))
            {
                throw new BadRequestException("a header is malformed or repeated");
            }
        }
        isKeepingGet = "GET".equals(first.group(1)) && "keep-alive".equalsIgnoreCase(headers.get("connection"));
        return head(first.group(1), first.group(2), headers);
    }

    /** True if the method is HEAD. The reply then has no body, even if it is a refusal. */
    boolean isHead()
    {
        return isHead;
    }

    /** True if the method is GET, and the caller asks to keep the connection. */
    boolean isKeepingGet()
    {
        return isKeepingGet;
    }

    /** Reads byte by byte from a buffered stream, so that the body remains in it. */
    private String headText() throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int matched = 0;
        while (matched < HEAD_END.length())
        {
            final int next = input.read();
            if (next < 0)
            {
                throw new EOFException();
            }
            if (bytes.size() == 0 && next == TLS_HANDSHAKE)
            {
                throw new BadRequestException("this port has no key for TLS");
            }
            if (bytes.size() == HEAD_BYTES_MAX)
            {
                throw new BadRequestException("the headers are too long");
            }
            bytes.write(next);
            matched = next == HEAD_END.charAt(matched) ? matched + 1 : next == '\r' ? 1 : 0;
        }
        return bytes.toString(StandardCharsets.ISO_8859_1).substring(0, bytes.size() - HEAD_END.length());
    }

    private static RequestHead head(final String method, final String target, final Map<String, String> headers)
        throws BadRequestException
    {
        try
        {
            final URI uri = new URI(target);
            final Map<String, String> parameters = new HashMap<>();
            for (final String part : uri.getRawQuery() == null ? new String[0] : uri.getRawQuery().split("&"))
            {
                final String[] sides = part.split("=", 2);
                parameters.put(sides[0], sides.length < 2 ? "" : URLDecoder.decode(sides[1], StandardCharsets.UTF_8));
            }
            return new RequestHead(method, target, String.valueOf(uri.getPath()), parameters, headers);
        }
        catch (final URISyntaxException | IllegalArgumentException ex)
        {
            throw new BadRequestException("the path is malformed");
        }
    }

    /** Reads the body. @param bytesMax a longer body is rejected without reading it. */
    byte[] readBody(final RequestHead head, final int bytesMax) throws IOException
    {
        if (head.headers().containsKey("transfer-encoding"))
        {
            throw new BadRequestException("the body needs a Content-Length");
        }
        final String text = head.headers().getOrDefault("content-length", "0");
        if (!text.matches("[0-9]{1," + LENGTH_DIGITS_MAX + "}") || Integer.parseInt(text) > bytesMax)
        {
            throw new BadRequestException("the body is too long");
        }
        final int length = Integer.parseInt(text);
        final byte[] body = input.readNBytes(length);
        if (body.length < length)
        {
            throw new EOFException();
        }
        return body;
    }
}

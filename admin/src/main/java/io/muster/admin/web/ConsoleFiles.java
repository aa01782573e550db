package io.muster.admin.web;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/** Serves the files of the web console from the class path. They contain no data of the cluster, and need no token. */
public final class ConsoleFiles
{
    /** The page Play connects to session nodes, whose addresses change. WebTransport counts as https. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; " +
        "img-src 'self' data:; connect-src 'self' ws: wss: https:; base-uri 'none'; form-action 'none'; " +
        "frame-ancestors 'none'";
    private static final Map<String, String> TYPES = Map.of(
        "html", "text/html; charset=utf-8", "css", "text/css; charset=utf-8", "xml", "application/xml",
        "js", "text/javascript; charset=utf-8", "mjs", "text/javascript; charset=utf-8", "woff2", "font/woff2");
    private static final Pattern PATH = Pattern.compile("/((?:[a-z]+/)?\\w[\\w.-]*\\.(\\w+))");

    private final Map<String, ConsoleFile> files = new HashMap<>();

    private record ConsoleFile(byte[] plain, byte[] compressed)
    {
    }

    /** @return false if the request is not for a file of the console. */
    public boolean serve(final HttpServerRequest request)
    {
        final Matcher path = PATH.matcher("/".equals(request.path()) ? "/index.html" : String.valueOf(request.path()));
        final boolean isRead = request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD;
        final boolean isFile = isRead && path.matches() && TYPES.containsKey(path.group(2));
        final ConsoleFile file = isFile ? files.computeIfAbsent(path.group(1), ConsoleFiles::read) : null;
        if (file == null)
        {
            return false;
        }
        final HttpServerResponse response = request.response()
            .putHeader("Content-Type", TYPES.get(path.group(2)))
            .putHeader("Content-Security-Policy", POLICY)
            .putHeader("Cache-Control", "no-cache")
            .putHeader("Referrer-Policy", "no-referrer")
            .putHeader("X-Content-Type-Options", "nosniff");
        final boolean isCompressed = String.valueOf(request.getHeader("Accept-Encoding")).contains("gzip");
        if (isCompressed)
        {
            response.putHeader("Content-Encoding", "gzip");
        }
        response.end(Buffer.buffer(isCompressed ? file.compressed : file.plain));
        return true;
    }

    private static ConsoleFile read(final String name)
    {
        try (InputStream resource = ConsoleFiles.class.getResourceAsStream(name))
        {
            if (resource == null)
            {
                return null;
            }
            final byte[] plain = resource.readAllBytes();
            final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
            try (GZIPOutputStream out = new GZIPOutputStream(compressed))
            {
                out.write(plain);
            }
            return new ConsoleFile(plain, compressed.toByteArray());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}

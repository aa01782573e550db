package io.muster.server.page;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;

import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The addresses that no file has, and that the page's script interprets, such as {@code /room/k7xq2m}. An index is the
 * reply to such a <em>deep link</em>. A missing asset must not get that reply, since its loader would report nonsense.
 */
final class DeepLinks
{
    /** A longer path is no deep link. Each of its directories costs a search on the disk. */
    private static final int DIRECTORIES_MAX = 16;

    private static final String REFERRER_POLICY = "Referrer-Policy";
    /** For each policy that hides the path from the page's own server, one that differs only for that server. */
    private static final Map<String, String> OPEN_POLICIES = Map.of(
        "no-referrer", "same-origin",
        "origin", "origin-when-cross-origin",
        "strict-origin", "strict-origin-when-cross-origin");

    private DeepLinks()
    {
    }

    /**
     * True if a request is for a document, and not for an asset. A browser names HTML when it navigates. The programs
     * that make previews of links accept anything, as scripts do, but only the request of a script has a page as its
     * source.
     */
    static boolean isDeepLink(final PageRequest request)
    {
        final String accepted = request.header(HttpHeaderNames.ACCEPT);
        final boolean isPreview = accepted.equals("*/*") && request.header(HttpHeaderNames.REFERER).isEmpty() &&
            request.header("Sec-Fetch-Dest").isEmpty() && !request.path().matches("(?s).*\\.[^/]*");
        return (accepted.contains("text/html") || isPreview) && !FileTypes.hasKnownExtension(request.path());
    }

    /** Returns the nearest directory around a path that has an index. */
    static Optional<String> homeOf(final Page page, final String path) throws IOException
    {
        String directory = PageRequest.directoryOf(path);
        if (depthOf(directory) > DIRECTORIES_MAX)
        {
            return Optional.empty();
        }
        while (page.find(directory + PageRequest.INDEX).isEmpty())
        {
            if (directory.isEmpty())
            {
                return Optional.empty();
            }
            directory = parentOf(directory);
        }
        return Optional.of(directory);
    }

    /** Lets a page at a deep link name that link in requests for its assets. Other sites learn no more than before. */
    static void allowReferrer(final HttpHeaders reply)
    {
        if (reply.contains(REFERRER_POLICY))
        {
            reply.set(REFERRER_POLICY, Stream.of(reply.get(REFERRER_POLICY).toLowerCase(Locale.ROOT).split(","))
                .map(String::strip).map((policy) -> OPEN_POLICIES.getOrDefault(policy, policy))
                .collect(Collectors.joining(", ")));
        }
    }

    /**
     * Returns the relative address of the file that a page at a deep link means. At {@code /room/k7xq2m} a browser
     * resolves {@code js/main.js} to {@code /room/js/main.js}, and names the deep link in {@code Referer}. Only the end
     * of that address is compared, since a proxy may have removed its beginning from the request.
     */
    static Optional<String> addressOfAsset(final Page page, final PageRequest request) throws IOException
    {
        final String path = request.path();
        final String source = sourceOf(request);
        if (FileTypes.hasKnownExtension(source) || depthOf(path) > DIRECTORIES_MAX)
        {
            return Optional.empty();
        }
        for (String link = PageRequest.directoryOf(path); !link.isEmpty(); link = parentOf(link))
        {
            final String home = PageRequest.directoryOf(source).endsWith("/" + link) ?
                homeOf(page, link).orElse(link) : link;
            final String asset = path.substring(link.length());
            if (!home.equals(link) && !asset.isEmpty() && page.find(home + asset).isPresent())
            {
                return Optional.of("../".repeat(depthOf(path) - depthOf(home)) + PageRequest.encode(asset));
            }
        }
        return Optional.empty();
    }

    private static String sourceOf(final PageRequest request)
    {
        try
        {
            return PageRequest.decode(request.header(HttpHeaderNames.REFERER));
        }
        catch (final IllegalArgumentException malformed)
        {
            return "";
        }
    }

    private static String parentOf(final String directory)
    {
        return PageRequest.directoryOf(directory.substring(0, directory.length() - 1));
    }

    private static int depthOf(final String path)
    {
        return (int)path.chars().filter((c) -> c == '/').count();
    }
}

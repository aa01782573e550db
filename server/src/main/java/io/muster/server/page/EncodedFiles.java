package io.muster.server.page;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The compressed files that a page requests by their own names, and that the browser must decompress.
 * <p>
 * Unity's loader expects that for the files of its build. Other pages, such as those of Godot and Blazor, fetch
 * {@code game.wasm.gz} and decompress the bytes themselves, so the name alone does not decide. An element that loads a
 * script, a style or a picture cannot decompress anything.
 */
final class EncodedFiles
{
    private static final Pattern NAME =
        Pattern.compile("(?si)(.*\\.(?:(m?js|css|svg)|wasm|data|mem|symbols\\.json))\\.(br|gz)");
    private static final Pattern OF_UNITY = Pattern.compile("(?si).*\\.(loader|framework)\\.js(\\.br|\\.gz)?");

    /** The values of {@code Content-Type} and {@code Content-Encoding}. */
    record ContentForm(String type, String encoding)
    {
    }

    private EncodedFiles()
    {
    }

    /** Returns empty for a file that is sent as it is. @param path of an existing file of the page. */
    static Optional<ContentForm> formOf(final PageRequest request, final Page page, final String path)
    {
        final Matcher name = NAME.matcher(path.replaceFirst("(?i)\\.svgz$", ".svg.gz"));
        if (!name.matches())
        {
            return Optional.empty();
        }
        final boolean isOfElement = name.group(2) != null && !request.header("Sec-Fetch-Dest").equals("empty");
        final String encoding = name.group(3).equalsIgnoreCase("gz") ? SiblingChecks.GZIP : SiblingChecks.BROTLI;
        return isOfElement || page.namesIn(PageRequest.directoryOf(path)).anyMatch(OF_UNITY.asMatchPredicate()) ?
            Optional.of(new ContentForm(FileTypes.typeOf(name.group(1)), encoding)) : Optional.empty();
    }
}

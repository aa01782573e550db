package io.muster.node.version;

import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The list of the files of a large page, which a bundle has in place of these files. Each line has a hash, a length
 * and a path. So the name of a version still depends on each byte of its page. The builds of engine servers have a
 * second list of this form.
 *
 * @param files the contents by their paths in the page; empty if the page is inside the bundle.
 */
public record PageIndex(SortedMap<String, PageContent> files)
{
    /** The path in a bundle. The name is hidden, so no file of a page has it. */
    public static final String ENTRY = "muster/page/.index";
    /** The path of the list of builds. Its paths begin at the root of the project. */
    public static final String BUILDS_ENTRY = "muster/builds/.index";

    /** Room for 1 GiB of media, and for compressed copies beside them. A larger page is VERSION_TOO_LARGE. */
    public static final int BYTES_MAX = 1_536 << 20;
    public static final int FILES_MAX = 50_000;

    private static final int TEXT_BYTES_MAX = 16 << 20;
    private static final Pattern LINE = Pattern.compile("(?s)(" + PageContent.HASH + ") ([0-9]{1,10}) (.+)");

    /** Reads the index of a bundle. @throws CodedException VERSION_INCOMPLETE, VERSION_INVALID, VERSION_TOO_LARGE. */
    public static PageIndex of(final Path bundle)
    {
        return of(bundle, ENTRY);
    }

    /** Reads both lists of a bundle. Each file gets the path that it would have inside the bundle. */
    public static PageIndex ofAll(final Path bundle)
    {
        final SortedMap<String, PageContent> files = new TreeMap<>();
        Stream.of(ENTRY, BUILDS_ENTRY).forEach((entry) ->
            of(bundle, entry).files.forEach((path, content) -> files.put(folderOf(entry) + path, content)));
        return new PageIndex(files);
    }

    /** Returns the folder of a list in a bundle, with its last slash. */
    public static String folderOf(final String entry)
    {
        return entry.substring(0, entry.lastIndexOf('/') + 1);
    }

    /** Returns the noun for the files of a list, for messages. */
    public static String nounOf(final String entry)
    {
        return entry.equals(ENTRY) ? "the page" : "the build";
    }

    /** Reads one of the two lists of a bundle. */
    public static PageIndex of(final Path bundle, final String entry)
    {
        final SortedMap<String, PageContent> files = new TreeMap<>();
        final byte[] text = ZipFiles.read(bundle, entry::equals, TEXT_BYTES_MAX).getOrDefault(entry, new byte[0]);
        long bytes = 0;
        for (final String line : (Iterable<String>)new String(text, UTF_8).lines()::iterator)
        {
            final Matcher words = LINE.matcher(line);
            if (!words.matches())
            {
                throw ErrorCode.VERSION_INVALID.exception(entry + ": line " + (files.size() + 1) + " is malformed");
            }
            bytes += Long.parseLong(words.group(2));
            requireSize(entry, files.size() + 1, bytes);
            // A process holds the indexes of several versions, which have mostly the same texts.
            files.put(words.group(3).intern(),
                new PageContent(words.group(1).intern(), Integer.parseInt(words.group(2))));
        }
        return new PageIndex(files);
    }

    /** Throws VERSION_TOO_LARGE if the files of a list are beyond a limit. */
    public static void requireSize(final String entry, final int files, final long bytes)
    {
        if (bytes > BYTES_MAX || files > FILES_MAX)
        {
            throw ErrorCode.VERSION_TOO_LARGE.exception(nounOf(entry) + " has " + files + " files with " +
                -(-bytes >> 20) + " MiB; the limits are " + FILES_MAX + " files and " + (BYTES_MAX >> 20) + " MiB");
        }
    }

    public boolean isEmpty()
    {
        return files.isEmpty();
    }

    /** Returns each content once. The short ones come first, since a browser needs them before the media. */
    public List<PageContent> contents()
    {
        return files.values().stream().distinct().sorted(Comparator.comparingInt(PageContent::length)).toList();
    }

    /** Writes the text of {@link #ENTRY}. */
    public void writeTo(final OutputStream out) throws IOException
    {
        for (final Map.Entry<String, PageContent> it : files.entrySet())
        {
            out.write((it.getValue().hash() + " " + it.getValue().length() + " " + it.getKey() + "\n").getBytes(UTF_8));
        }
    }
}

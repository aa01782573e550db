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

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The list of the files of a large page, which a bundle has in place of these files. Each line has a hash, a length
 * and a path. So the name of a version still depends on each byte of its page.
 *
 * @param files the contents by their paths in the page; empty if the page is inside the bundle.
 */
public record PageIndex(SortedMap<String, PageContent> files)
{
    /** The path in a bundle. The name is hidden, so no file of a page has it. */
    public static final String ENTRY = "muster/page/.index";

    /** Room for 1 GiB of media, and for compressed copies beside them. A larger page is VERSION_TOO_LARGE. */
    public static final int BYTES_MAX = 1_536 << 20;
    public static final int FILES_MAX = 50_000;

    private static final int TEXT_BYTES_MAX = 16 << 20;
    private static final Pattern LINE = Pattern.compile("(?s)(" + PageContent.HASH + ") ([0-9]{1,10}) (.+)");

    /** Reads the index of a bundle. @throws CodedException VERSION_INCOMPLETE, VERSION_INVALID, VERSION_TOO_LARGE. */
    public static PageIndex of(final Path bundle)
    {
        final SortedMap<String, PageContent> files = new TreeMap<>();
        final byte[] text = ZipFiles.read(bundle, ENTRY::equals, TEXT_BYTES_MAX).getOrDefault(ENTRY, new byte[0]);
        long bytes = 0;
        for (final String line : (Iterable<String>)new String(text, UTF_8).lines()::iterator)
        {
            final Matcher words = LINE.matcher(line);
            if (!words.matches())
            {
                throw ErrorCode.VERSION_INVALID.exception(ENTRY + ": line " + (files.size() + 1) + " is malformed");
            }
            bytes += Long.parseLong(words.group(2));
            requireSize(files.size() + 1, bytes);
            // A process holds the indexes of several versions, which have mostly the same texts.
            files.put(words.group(3).intern(),
                new PageContent(words.group(1).intern(), Integer.parseInt(words.group(2))));
        }
        return new PageIndex(files);
    }

    /** Throws VERSION_TOO_LARGE if a page is beyond a limit. */
    public static void requireSize(final int files, final long bytes)
    {
        if (bytes > BYTES_MAX || files > FILES_MAX)
        {
            throw ErrorCode.VERSION_TOO_LARGE.exception("the page has " + files + " files with " + -(-bytes >> 20) +
                " MiB; the limits are " + FILES_MAX + " files and " + (BYTES_MAX >> 20) + " MiB");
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

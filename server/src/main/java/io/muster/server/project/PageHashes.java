package io.muster.server.project;

import io.muster.node.disk.DurableFiles;
import io.muster.node.version.PageContent;
import io.muster.node.version.PageIndex;
import io.muster.operations.progress.ProgressLine;
import io.muster.operations.progress.ReadProgress;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Makes the index of a large page. It remembers the hashes of large files, since a server builds its project at each
 * start while its players wait.
 *
 * @param memo the file with these hashes; null for a project that must not be written to.
 */
record PageHashes(Path memo)
{
    private static final long REMEMBERED_BYTES_MIN = 64 << 10;
    /** A file that has changed so recently may change again within the resolution of its time. */
    private static final long SETTLE_MS = 2_000;

    /** @param bytes the length of all files. */
    PageIndex indexOf(final String entry, final Map<String, Path> files, final long bytes) throws IOException
    {
        final Map<String, String> known = recall();
        final Map<String, String> found = new TreeMap<>();
        final SortedMap<String, PageContent> index = new TreeMap<>();
        try (ReadProgress progress =
            new ReadProgress(new ProgressLine(new PrintWriter(System.err)), "reading " + PageIndex.nounOf(entry),
            bytes))
        {
            for (final Map.Entry<String, Path> it : files.entrySet())
            {
                final long length = Files.size(it.getValue());
                final String stamp = length < REMEMBERED_BYTES_MIN ? "" : stampOf(it.getValue());
                progress.skip(known.containsKey(stamp) ? length : 0);
                final PageContent content = known.containsKey(stamp) ? new PageContent(known.get(stamp), (int)length) :
                    PageContent.of(progress.count(Files.newInputStream(it.getValue())));
                index.put(it.getKey(), content);
                if (!stamp.isEmpty())
                {
                    found.put(stamp, content.hash());
                }
            }
        }
        if (memo != null && !found.equals(known))
        {
            DurableFiles.createDirectories(memo.toAbsolutePath().getParent());
            DurableFiles.write(memo, found.entrySet().stream().map((it) -> it.getValue() + " " + it.getKey() + "\n")
                .collect(Collectors.joining()));
        }
        return new PageIndex(index);
    }

    private Map<String, String> recall()
    {
        final Map<String, String> known = new HashMap<>();
        try
        {
            if (memo != null)
            {
                Files.readAllLines(memo).stream().filter((line) -> line.matches(PageContent.HASH + " .+"))
                    .map((line) -> line.split(" ", 2)).forEach((words) -> known.put(words[1], words[0]));
            }
        }
        catch (final IOException ignore)
        {
            // All files are read.
        }
        return known;
    }

    /**
     * Returns a text that changes with each write of a file, or an empty text if there is none. A copy may keep the
     * time of modification, but no program can keep the time of the last change of the inode.
     */
    private static String stampOf(final Path file) throws IOException
    {
        try
        {
            final Map<String, Object> facts = Files.readAttributes(file, "unix:dev,ino,size,ctime,lastModifiedTime");
            return System.currentTimeMillis() - ((FileTime)facts.get("ctime")).toMillis() < SETTLE_MS ? "" :
                new TreeMap<>(facts).values().toString();
        }
        catch (final UnsupportedOperationException withoutInodes)
        {
            return "";
        }
    }
}

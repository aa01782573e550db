package io.muster.operations.cluster;

import io.muster.node.disk.DurableFiles.FileContent;
import io.muster.node.version.PageContent;
import io.muster.node.version.PageIndex;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;
import io.muster.operations.progress.ProgressLine;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * The form in which a version with a large page or with builds goes to another cluster: its bundle, together with the
 * files that the bundle's indexes list. A deployment separates the two again, so the version keeps its name.
 */
public final class PortableJar
{
    /** A download with this as its header {@code Accept} gets the bundle as the masters have it. */
    public static final String BUNDLE_TYPE = "application/vnd.muster.bundle+zip";

    private PortableJar()
    {
    }

    /** True if a jar has both an index and its files. @throws CodedException VERSION_INCOMPLETE. */
    public static boolean is(final Path jar)
    {
        final Set<String> paths = ZipFiles.checksums(jar).keySet();
        return paths.stream().anyMatch((path) -> isListed(path, paths));
    }

    /** True for the path of a page's file in a jar. */
    public static boolean isOfPage(final String path)
    {
        return path.startsWith(Bundle.PAGE) && !path.equals(PageIndex.ENTRY);
    }

    /** True for the path of a file that an index among the paths of its jar stands for. */
    public static boolean isListed(final String path, final Set<String> paths)
    {
        return isOfPage(path) ? paths.contains(PageIndex.ENTRY) :
            path.startsWith(Bundle.BUILDS) && !path.equals(PageIndex.BUILDS_ENTRY) &&
            paths.contains(PageIndex.BUILDS_ENTRY);
    }

    /** Writes a bundle with its page. The stream stays open, and after a failure its bytes are no whole jar. */
    public static void write(
        final Path bundle, final Function<PageContent, FileContent> contents, final OutputStream out) throws IOException
    {
        final ZipOutputStream jar = new ZipOutputStream(out);
        final Set<String> paths = ZipFiles.checksums(bundle).keySet();
        try (ZipFile zip = ZipFiles.open(bundle))
        {
            for (final ZipEntry entry : zip.stream().filter((it) -> !isListed(it.getName(), paths)).toList())
            {
                jar.putNextEntry(ZipFiles.entryOf(entry.getName()));
                ZipFiles.copy(zip, entry, jar);
            }
        }
        jar.closeEntry();
        // Most of a large page is compressed already, and the players need the processor.
        jar.setLevel(Deflater.NO_COMPRESSION);
        for (final Map.Entry<String, PageContent> file : PageIndex.ofAll(bundle).files().entrySet())
        {
            jar.putNextEntry(ZipFiles.entryOf(file.getKey()));
            contents.apply(file.getValue()).writeTo(jar);
        }
        jar.finish();
        jar.flush();
    }

    /** Does for any jar what {@link Cluster#upload} does for a bundle. @param by the name for the audit. */
    public static String upload(final DirectCluster cluster, final Path jar, final String by)
    {
        if (!is(jar))
        {
            return cluster.upload(jar, by);
        }
        final Set<String> all = ZipFiles.checksums(jar).keySet();
        return VersionFile.withScratch((bundle) ->
        {
            try (ZipFile zip = ZipFiles.open(jar))
            {
                final Set<String> paths = zip.stream().map(ZipEntry::getName)
                    .filter((path) -> !isListed(path, all))
                    .collect(Collectors.toSet());
                Bundle.requireSize(paths.size(), paths.stream().mapToLong((it) -> zip.getEntry(it).getSize()).sum());
                ZipFiles.write(bundle, paths, (path) -> (out) -> ZipFiles.copy(zip, zip.getEntry(path), out));
            }
            final String version = cluster.upload(bundle, by);
            final ProgressLine silent = new ProgressLine(new PrintWriter(Writer.nullWriter()));
            PageUpload.send(cluster::store, bundle, jar, silent);
            PageUpload.sendBuilds(cluster, bundle, jar, silent);
            return version;
        });
    }
}

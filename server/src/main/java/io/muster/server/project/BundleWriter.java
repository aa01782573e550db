package io.muster.server.project;

import io.muster.game.old.JarMark;
import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.DurableFiles.FileContent;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.StrayFiles;
import io.muster.node.text.TextFile;
import io.muster.node.version.PageIndex;
import io.muster.node.version.ZipFiles;
import io.muster.operations.cluster.Bundle;
import io.muster.operations.cluster.PortableJar;
import org.agrona.CloseHelper;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipFile;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Collects the files of a version, and writes its {@link Bundle}. Equal files result in an equal version. The files are
 * copied one at a time, so a large version needs no large heap.
 */
public final class BundleWriter implements AutoCloseable
{
    /** Each kind of file has a lower limit, which its reader checks. */
    private static final int TEXT_BYTES_MAX = 8 << 20;
    /** A page up to this size stays in the bundle, with which it travels in one request. */
    private static final int SMALL_PAGE_BYTES_MAX = 1 << 20;

    private final Map<String, Entry> entries = new TreeMap<>();
    private final List<ZipFile> jars = new ArrayList<>();

    private record Entry(long bytes, FileContent content)
    {
    }

    /** Begins with the files of a jar. */
    public BundleWriter(final Path jar)
    {
        addJar(jar, "");
    }

    /** Adds the files of a jar whose paths have a prefix. Returns false if there are none. */
    public boolean addJar(final Path file, final String prefix)
    {
        final ZipFile jar = ZipFiles.open(file);
        jars.add(jar);
        jar.stream().filter((it) -> !it.isDirectory() && it.getName().startsWith(prefix)).forEach(
            (it) -> entries.put(it.getName(), new Entry(it.getSize(), (out) -> ZipFiles.copy(jar, it, out))));
        return has(prefix);
    }

    /** Gives the version the {@link JarMark}, if no compiler has seen the jar with which it began. */
    void addMark() throws IOException
    {
        if (JarMark.isDueFor(jars.get(0)))
        {
            entries.put(JarMark.FILE, new Entry(JarMark.bytes().length, (out) -> out.write(JarMark.bytes())));
        }
    }

    /** True if the path of a file has a prefix. */
    public boolean has(final String prefix)
    {
        return !pathsIn(prefix).isEmpty();
    }

    /** Adds the queues, the areas and the balance data of a project, in place of those in the jar. */
    void addData(final ProjectFiles project) throws IOException
    {
        for (final String folder : ProjectFiles.DATA)
        {
            final String prefix = Bundle.ROOT + folder + "/";
            final Path given = project.root().resolve(folder);
            for (final String path : Files.isDirectory(given) ? pathsIn(prefix) : List.<String>of())
            {
                entries.remove(path);
                if (!Files.exists(given.resolve(path.substring(prefix.length()))))
                {
                    project.skip(path + " of the jar", "the project's " + folder + "/ replaces that of the jar");
                }
            }
            project.data(folder).forEach((path, file) -> addText(prefix + path, file));
        }
        for (final String path : pathsIn(Bundle.ROOT))
        {
            if (StrayFiles.isStray(path) && !path.equals(PageIndex.ENTRY) && !path.startsWith(Bundle.BUILDS))
            {
                entries.remove(path);
                project.skip(path + " of the jar", ProjectFiles.STRAY);
            }
        }
    }

    /** Adds the text that {@link TextFile} reads from a file. Returns true if it replaces another one. */
    public boolean addText(final String path, final Path file)
    {
        return entries.put(path, new Entry(file.toFile().length(), (out) ->
            out.write(TextFile.read(file, TEXT_BYTES_MAX, ErrorCode.VERSION_INVALID).getBytes(UTF_8)))) != null;
    }

    /** Adds the page of a project, in place of that in the jar. Of a large page the bundle gets only the index. */
    void addPage(final ProjectFiles project, final PageHashes hashes) throws IOException
    {
        pathsIn(Bundle.PAGE).forEach(entries::remove);
        final Map<String, Path> files = project.page();
        final long bytes = files.values().stream().mapToLong((file) -> file.toFile().length()).sum();
        PageIndex.requireSize(PageIndex.ENTRY, files.size(), bytes);
        if (bytes > SMALL_PAGE_BYTES_MAX)
        {
            files.keySet().forEach(Bundle::requireInside);
            entries.put(PageIndex.ENTRY, new Entry(0, hashes.indexOf(PageIndex.ENTRY, files, bytes)::writeTo));
            return;
        }
        files.forEach((path, file) ->
            entries.put(Bundle.PAGE + path, new Entry(file.toFile().length(), (out) -> copy(file, out))));
    }

    /** Adds the index of the builds of a project's engine servers. A {@link PortableJar} keeps only its own index. */
    void addBuilds(final ProjectFiles project, final PageHashes hashes) throws IOException
    {
        pathsIn(Bundle.BUILDS).stream().filter((path) -> PortableJar.isListed(path, entries.keySet()))
            .forEach(entries::remove);
        final Map<String, Path> files = new EngineBuilds(project).files();
        final long bytes = files.values().stream().mapToLong((file) -> file.toFile().length()).sum();
        PageIndex.requireSize(PageIndex.BUILDS_ENTRY, files.size(), bytes);
        if (!files.isEmpty())
        {
            files.keySet().forEach(Bundle::requireInside);
            entries.put(
                PageIndex.BUILDS_ENTRY, new Entry(0, hashes.indexOf(PageIndex.BUILDS_ENTRY, files, bytes)::writeTo));
        }
    }

    /** Refuses rules of the page that are not UTF-8, also if they come from a jar. Larger rules have no effect. */
    void checkHeaders() throws IOException
    {
        final Entry rules = entries.get(Bundle.PAGE + ProjectFiles.HEADERS);
        if (rules != null && rules.bytes <= TextFile.SMALL_BYTES_MAX)
        {
            final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            rules.content.writeTo(bytes);
            TextFile.decode(Bundle.PAGE + ProjectFiles.HEADERS, bytes.toByteArray(), ErrorCode.VERSION_INVALID);
        }
    }

    /** Separates the page of a {@link PortableJar} from its bundle. */
    void separatePage()
    {
        final List<String> files = entries.keySet().stream().filter(PortableJar::isOfPage).toList();
        if (entries.containsKey(PageIndex.ENTRY) && !files.isEmpty())
        {
            files.forEach(entries::remove);
        }
    }

    private static void copy(final Path file, final OutputStream out) throws IOException
    {
        try (InputStream in = Files.newInputStream(file))
        {
            in.transferTo(out);
        }
    }

    private List<String> pathsIn(final String prefix)
    {
        return entries.keySet().stream().filter((path) -> path.startsWith(prefix)).toList();
    }

    /** Writes the bundle, and returns it. @throws CodedException as {@link Bundle} does; the file is then unchanged. */
    public Path write(final Path file) throws IOException
    {
        Bundle.requireSize(entries.size(), entries.values().stream().mapToLong(Entry::bytes).sum());
        final Path written = Files.createDirectories(file.getParent()).resolve(file.getFileName() + ".new");
        try
        {
            ZipFiles.write(written, entries.keySet(), (path) -> entries.get(path).content);
            new Bundle(written);
            DurableFiles.rename(written, file);
            return file;
        }
        finally
        {
            Files.deleteIfExists(written);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(jars);
    }
}

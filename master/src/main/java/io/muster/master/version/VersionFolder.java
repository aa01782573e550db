package io.muster.master.version;

import io.muster.node.disk.DurableFiles;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.HttpPageServer.PageRequest;
import io.muster.node.status.StatusPage;
import io.muster.node.version.PageContent;
import io.muster.node.version.PagePart;
import io.muster.node.version.PageTransfer;
import io.muster.node.version.VersionFile;
import io.muster.node.version.VersionTransfer;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.SystemEpochClock;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** The files of versions on one replica, and the pages by which other processes store and read them. */
public final class VersionFolder
{
    private static final String UPLOAD = ".upload";

    private final Path folder;
    private final VersionRoom room;
    private final ContentFolder contents;

    public VersionFolder(final Path masterDir, final VersionRoom room)
    {
        this(masterDir, room, SystemEpochClock.INSTANCE);
    }

    VersionFolder(final Path masterDir, final VersionRoom room, final EpochClock clock)
    {
        folder = masterDir.resolve(VersionFile.FOLDER);
        this.room = room;
        contents = new ContentFolder(folder.resolve(PageContent.FOLDER), room, clock);
    }

    public StatusPage addTo(final StatusPage page)
    {
        return page.command(VersionTransfer.PUT, VersionTransfer.PART_BYTES, this::put)
            .command(PageTransfer.PUT, PagePart.REQUEST_BYTES_MAX, contents::put).page(VersionTransfer.GET, this::get);
    }

    ContentFolder contents()
    {
        return contents;
    }

    Path pathOf(final VersionFile file)
    {
        return folder.resolve(file.name());
    }

    /** Two processes may store the same file at the same time: they write the same bytes to the same places. */
    synchronized PageReply put(final PageRequest request)
    {
        final VersionFile file = VersionFile.named(request.parameters().getOrDefault("file", "")).orElse(null);
        final int offset = numberOf(request, "offset");
        final int length = numberOf(request, "length");
        if (file == null || offset < 0 || length > VersionFile.BYTES_MAX || offset + request.body().length > length)
        {
            return PageReply.of(HttpURLConnection.HTTP_BAD_REQUEST, "file, offset or length is not valid\n");
        }
        try
        {
            return touch(pathOf(file)) ? PageReply.of(HttpURLConnection.HTTP_OK, VersionTransfer.WHOLE) :
                write(file, offset, length, request.body());
        }
        catch (final IOException ex)
        {
            return PageReply.of(HttpURLConnection.HTTP_UNAVAILABLE, "cannot write to " + folder + ": " + ex + "\n");
        }
    }

    /** Each part is synced, since one long sync at the end would delay the log on the same disk. */
    private PageReply write(final VersionFile file, final int offset, final int length, final byte[] part)
        throws IOException
    {
        final long roomBytes = room.forBundle(length - offset);
        if (roomBytes < length - offset)
        {
            return PageReply.of(HttpURLConnection.HTTP_UNAVAILABLE,
                PageTransfer.NO_ROOM + ": " + VersionRoom.lackOf("the file", length - offset, roomBytes) + "\n");
        }
        final Path upload = DurableFiles.createDirectories(folder).resolve(file.name() + UPLOAD);
        try (RandomAccessFile out = new RandomAccessFile(upload.toFile(), "rw"))
        {
            out.setLength(length);
            out.seek(offset);
            out.write(part);
            out.getFD().sync();
        }
        if (offset + part.length < length)
        {
            return PageReply.of(HttpURLConnection.HTTP_OK, "more");
        }
        if (!file.isIn(upload))
        {
            Files.delete(upload);
            return PageReply.of(HttpURLConnection.HTTP_BAD_REQUEST, "the bytes are not those of the version\n");
        }
        DurableFiles.rename(upload, pathOf(file));
        return PageReply.of(HttpURLConnection.HTTP_OK, VersionTransfer.WHOLE);
    }

    PageReply get(final PageRequest request)
    {
        final String name = request.parameters().getOrDefault("file", "");
        final Path file = name.matches(PageContent.HASH) ? contents.pathOf(name) :
            VersionFile.named(name).map(this::pathOf).orElse(folder);
        try (InputStream in = Files.newInputStream(file))
        {
            in.skipNBytes(numberOf(request, "offset"));
            return new PageReply(
                HttpURLConnection.HTTP_OK, "application/octet-stream", in.readNBytes(VersionTransfer.PART_BYTES));
        }
        catch (final IOException ex)
        {
            return PageReply.of(HttpURLConnection.HTTP_NOT_FOUND, "it has no such file\n");
        }
    }

    /** Returns -1 for a parameter that is missing or malformed. */
    private static int numberOf(final PageRequest request, final String name)
    {
        final String text = request.parameters().getOrDefault(name, "");
        return text.matches("1?[0-9]{1,9}") ? Integer.parseInt(text) : -1;
    }

    /** Marks a file as used now. Returns false if it does not exist. */
    static boolean touch(final Path file)
    {
        return file.toFile().setLastModified(System.currentTimeMillis());
    }

    /** Deletes the files, and the parts of cut uploads, that were last used before a time. */
    synchronized void deleteUnusedSince(final long epochMs)
    {
        Stream.of(Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0]))
            .filter((file) -> file.isFile() && file.lastModified() < epochMs).forEach(File::delete);
    }
}

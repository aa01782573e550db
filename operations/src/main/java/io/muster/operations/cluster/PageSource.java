package io.muster.operations.cluster;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.PageContent;
import io.muster.node.version.PageIndex;
import io.muster.node.version.PagePart;
import io.muster.node.version.VersionTransfer;
import io.muster.node.version.ZipFiles;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The files of a large page in a folder or in a {@link PortableJar}. The last file stays open for its next part, since
 * a jar can skip bytes only by reading them.
 */
final class PageSource implements AutoCloseable
{
    private final Map<PageContent, String> paths = new HashMap<>();
    private final String entry;
    private final Path files;
    private final ZipFile jarOrNull;

    private InputStream in;
    private PageContent opened;
    private int position;

    PageSource(final PageIndex index, final String entry, final Path files)
    {
        this.entry = entry;
        index.files().forEach((path, content) -> paths.putIfAbsent(content, path));
        this.files = files;
        jarOrNull = Files.isRegularFile(files) ? ZipFiles.open(files) : null;
    }

    String noun()
    {
        return PageIndex.nounOf(entry);
    }

    String nameOf(final PageContent content)
    {
        return jarOrNull == null ? files.resolve(paths.get(content)).toString() :
            PageIndex.folderOf(entry) + paths.get(content);
    }

    /** @throws CodedException VERSION_INCOMPLETE. */
    PagePart read(final PageContent content, final int offset, final int bytesMax)
    {
        try
        {
            if (!content.equals(opened) || offset != position)
            {
                CloseHelper.quietClose(in);
                opened = content;
                in = open(content);
                in.skipNBytes(offset);
            }
            final byte[] bytes = new byte[Math.min(bytesMax, content.length() - offset)];
            if (in.readNBytes(bytes, 0, bytes.length) < bytes.length)
            {
                throw changed(content);
            }
            position = offset + bytes.length;
            return new PagePart(content, offset, bytes);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.VERSION_INCOMPLETE.exception("cannot read " + nameOf(content) + ": " + ex, ex);
        }
    }

    private InputStream open(final PageContent content) throws IOException
    {
        if (jarOrNull == null)
        {
            return Files.newInputStream(files.resolve(paths.get(content)));
        }
        final ZipEntry file = jarOrNull.getEntry(nameOf(content));
        if (file == null)
        {
            throw new NoSuchFileException(nameOf(content));
        }
        return jarOrNull.getInputStream(file);
    }

    /** Throws VERSION_INCOMPLETE if the file of a content has other bytes. */
    void requireUnchanged(final PageContent content)
    {
        final MessageDigest digest = PageContent.newDigest();
        opened = null;
        for (int offset = 0; offset < content.length(); offset += VersionTransfer.PART_BYTES)
        {
            digest.update(read(content, offset, VersionTransfer.PART_BYTES).bytes());
        }
        if (!HexFormat.of().formatHex(digest.digest()).equals(content.hash()))
        {
            throw changed(content);
        }
    }

    private CodedException changed(final PageContent content)
    {
        return ErrorCode.VERSION_INCOMPLETE.exception(nameOf(content) +
            (jarOrNull == null ? " has changed during the deployment" : " differs from the jar's " + entry));
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(in, jarOrNull);
    }
}

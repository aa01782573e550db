package io.muster.node.version;

import io.muster.codecs.Keyword;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.key.PageKey;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.status.AccessToken;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.status.PageCaller;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** Copies the files of versions to and from the masters, in parts, through their status pages. */
public final class VersionTransfer
{
    /** The length of a part. A status page allows a request five seconds. */
    public static final int PART_BYTES = 1 << 20;

    /** The page that takes a part, and its reply once the master has the whole file. */
    public static final String PUT = "/versions/put";
    public static final String WHOLE = "whole";

    /** The page that returns a part. */
    public static final String GET = "/versions/get";

    private static final HttpCaller HTTP = HttpCaller.of(1_000).withReplyTimeout(15_000);

    private final List<Member> masters;
    private final String tokenFile;
    private final PageCaller caller;
    /** The master that a fetch tries first. A master that hangs must not delay each file of a page. */
    private volatile int lastSource;

    /** @param tokenFile contains the token of the status pages; empty if there is none. */
    public VersionTransfer(final List<Member> masters, final String tokenFile, final PageKey key)
    {
        this.masters = masters;
        this.tokenFile = tokenFile;
        caller = new PageCaller(HTTP, key);
    }

    List<Member> masters()
    {
        return masters;
    }

    /** Stores a bundle as {@link #store} does, and returns the name of its version. */
    public String storeBundle(final Path bundle)
    {
        try
        {
            final long version = VersionFile.versionOf(bundle);
            store(VersionFile.bundleOf(version), bundle);
            return Keyword.text(version);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.VERSION_NOT_STORED.exception("cannot read " + bundle + ": " + ex, ex);
        }
    }

    /**
     * Stores a file on all masters that reply and lack it. The others fetch the file when they return.
     *
     * @throws CodedException VERSION_NOT_STORED unless a majority has synced the file.
     */
    public void store(final VersionFile file, final Path source)
    {
        final List<String> problems = masters.parallelStream().map((master) -> put(master, file, source))
            .filter(Objects::nonNull).toList();
        if (2 * problems.size() >= masters.size())
        {
            throw ErrorCode.VERSION_NOT_STORED.exception(
                "no majority of the masters has stored " + file.name() + ": " + String.join("; ", problems));
        }
    }

    /** Returns the problem, or null. The first request has no bytes, since a master often has the file. */
    private String put(final Member master, final VersionFile file, final Path source)
    {
        try (InputStream in = Files.newInputStream(source))
        {
            final String page = PUT + "?file=" + file.name() + "&length=" + Files.size(source) + "&offset=";
            long offset = 0;
            for (byte[] part = {}; !send(master, page + offset, part).text().equals(WHOLE);)
            {
                offset += part.length;
                part = in.readNBytes(PART_BYTES);
                if (part.length == 0)
                {
                    throw new IOException("the file has changed");
                }
            }
            return null;
        }
        catch (final IOException ex)
        {
            return problemOf(master, ex);
        }
    }

    /**
     * Writes a file with the contents from any master that has them undamaged.
     *
     * @throws CodedException VERSION_NOT_STORED; the target is then unchanged.
     */
    public void fetch(final VersionFile file, final Path target)
    {
        fetch(file.name(), file::isIn, target);
    }

    /** Does the same for a content of a page. */
    public void fetch(final PageContent content, final Path target)
    {
        fetch(content.hash(), content::isIn, target);
    }

    /**
     * Writes a content to a stream, and needs no disk. Each part comes from any master that has it.
     *
     * @throws CodedException VERSION_NOT_STORED; the stream may then have wrong bytes.
     */
    public void copy(final PageContent content, final OutputStream out) throws IOException
    {
        final MessageDigest digest = PageContent.newDigest();
        for (int offset = 0; offset < content.length(); offset += PART_BYTES)
        {
            final String page = GET + "?file=" + content.hash() + "&offset=" + offset;
            final byte[] part = fromAnyMaster(content.hash(), (master) -> send(master, page, null).body());
            digest.update(part);
            out.write(part);
        }
        if (!HexFormat.of().formatHex(digest.digest()).equals(content.hash()))
        {
            throw ErrorCode.VERSION_NOT_STORED.exception("a master's copy of " + content.hash() + " is damaged");
        }
    }

    private void fetch(final String name, final Predicate<Path> isWhole, final Path target)
    {
        fromAnyMaster(name, (master) ->
        {
            get(master, name, isWhole, target);
            return target;
        });
    }

    private interface MasterRead<T>
    {
        T from(Member master) throws IOException;
    }

    private <T> T fromAnyMaster(final String name, final MasterRead<T> read)
    {
        final List<String> problems = new ArrayList<>();
        for (int first = lastSource, i = 0; i < masters.size(); i++)
        {
            final Member master = masters.get((first + i) % masters.size());
            try
            {
                final T result = read.from(master);
                lastSource = masters.indexOf(master);
                return result;
            }
            catch (final IOException ex)
            {
                problems.add(problemOf(master, ex));
            }
        }
        throw ErrorCode.VERSION_NOT_STORED.exception("cannot fetch " + name + ": " + String.join("; ", problems));
    }

    private void get(final Member master, final String name, final Predicate<Path> isWhole, final Path target)
        throws IOException
    {
        final Path fetched = DurableFiles.createDirectories(target.toAbsolutePath().getParent())
            .resolve(target.getFileName() + ".fetched");
        try
        {
            DurableFiles.write(fetched, (out) ->
            {
                for (int offset = 0, length = PART_BYTES; length == PART_BYTES; offset += length)
                {
                    final byte[] part = send(master, GET + "?file=" + name + "&offset=" + offset, null).body();
                    out.write(part);
                    length = part.length;
                }
            });
            if (!isWhole.test(fetched))
            {
                throw new IOException("its copy is damaged");
            }
            DurableFiles.rename(fetched, target);
        }
        finally
        {
            Files.deleteIfExists(fetched);
        }
    }

    HttpReply send(final Member master, final String page, final byte[] bodyOrNull) throws IOException
    {
        final Map<String, String> headers = tokenFile.isEmpty() ? Map.of() :
            Map.of("Authorization", AccessToken.read("node.statusTokenFile", Path.of(tokenFile)).header());
        final HttpReply reply = caller.send(master.statusPage(page), headers, bodyOrNull);
        if (!reply.isOk())
        {
            throw new IOException(reply.status() == HttpURLConnection.HTTP_UNAUTHORIZED ?
                "node.statusTokenFile lacks its token" : reply.text().strip());
        }
        return reply;
    }

    static String problemOf(final Member master, final IOException ex)
    {
        return "master-" + master.memberId() + ": " + ex.getMessage();
    }
}

package io.muster.node.version;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.MasterMembers.Member;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** Sends the {@link PagePart parts} of large pages to the masters. */
public final class PageTransfer
{
    /** The page that takes parts. Its reply has four bytes for each. */
    public static final String PUT = "/versions/page";

    /** The beginning of the reply of a master whose disk is too full. */
    public static final String NO_ROOM = "its disk has no room";

    private final VersionTransfer transfer;
    private volatile List<Member> replying;

    public PageTransfer(final VersionTransfer transfer)
    {
        this.transfer = transfer;
        replying = transfer.masters();
    }

    /**
     * Stores parts on all masters that reply. A master that hangs would delay each request of an upload, so a master
     * that has failed gets only queries until it replies again.
     *
     * @return for each part, the lowest reply of these masters.
     * @throws CodedException VERSION_NOT_STORED unless a majority has replied, and if any master has no room.
     */
    public int[] store(final List<PagePart> parts)
    {
        final boolean isQuery = parts.stream().allMatch((part) -> part.bytes().length == 0);
        final Map<Member, String> problems = new ConcurrentHashMap<>();
        final Map<Member, int[]> replies = send(isQuery ? transfer.masters() : replying, parts, problems);
        if (problems.values().stream().anyMatch((problem) -> problem.contains(NO_ROOM)))
        {
            throw notStored(problems);
        }
        replying = List.copyOf(replies.keySet());
        return IntStream.range(0, parts.size()).map((i) ->
            replies.values().stream().map((reply) -> reply[i]).min(Integer::compareUnsigned).orElseThrow()).toArray();
    }

    /** Returns the contents that no majority has. @throws CodedException VERSION_NOT_STORED. */
    public List<PageContent> lacking(final List<PageContent> contents)
    {
        final Map<Member, int[]> replies =
            send(transfer.masters(), PagePart.queriesOf(contents), new ConcurrentHashMap<>());
        return IntStream.range(0, contents.size())
            .filter((i) -> !isMajority(replies.values().stream().filter((it) -> it[i] == PagePart.WHOLE).count()))
            .mapToObj(contents::get).toList();
    }

    private Map<Member, int[]> send(
        final List<Member> masters, final List<PagePart> parts, final Map<Member, String> problems)
    {
        final byte[] request = PagePart.encode(parts);
        final Map<Member, int[]> replies = new ConcurrentHashMap<>();
        masters.parallelStream().forEach((master) ->
        {
            try
            {
                final int[] offsets = new int[parts.size()];
                ByteBuffer.wrap(transfer.send(master, PUT, request).body()).asIntBuffer().get(offsets);
                replies.put(master, offsets);
            }
            catch (final IOException ex)
            {
                problems.put(master, VersionTransfer.problemOf(master, ex));
            }
        });
        if (!isMajority(replies.size()))
        {
            throw notStored(problems);
        }
        return replies;
    }

    private boolean isMajority(final long count)
    {
        return 2 * count > transfer.masters().size();
    }

    private static CodedException notStored(final Map<Member, String> problems)
    {
        return ErrorCode.VERSION_NOT_STORED.exception(
            "the page is not stored: " + String.join("; ", problems.values().stream().sorted().toList()));
    }
}

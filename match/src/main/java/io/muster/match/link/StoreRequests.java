package io.muster.match.link;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OwnerReadDecoder;
import io.muster.codecs.OwnerWrittenDecoder;
import io.muster.codecs.ReadOwnerEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SlotsChangedDecoder;
import io.muster.codecs.WriteOwnerEncoder;
import io.muster.codecs.WriteResult;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.SlotTable;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Reads and writes the documents of ratings at the world nodes, and repeats each request until it has a reply. */
public final class StoreRequests
{
    /** The document of a read that found none. */
    private static final byte[] NO_CONTENTS = {};

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SlotTable slots = new SlotTable();
    /** By their ids, in the order in which they are due. */
    private final Map<Long, OpenRequest> open = new LinkedHashMap<>();
    private final MatchBackend backend;
    private final int nodeId;
    private long lastRequestId;
    private long nowNs;

    /** Receives the result of a read. */
    @FunctionalInterface
    public interface ReadListener
    {
        /**
         * @param code    NONE, OWNER_DELETED, or STORE_AWAY if the read has no attempt left.
         * @param version {@link StoreLimits#ABSENT} if there is no such document.
         */
        void onRead(RefusalCode code, long version, byte[] contents);
    }

    private static final class OpenRequest
    {
        long id;
        long owner;
        byte[] packet;
        int attempts;
        int attemptsMax = Integer.MAX_VALUE;
        long dueNs;
        String name;
        ReadListener onRead;
        BiConsumer<WriteResult, RefusalCode> onWritten;
    }

    public StoreRequests(final MatchBackend backend, final int nodeId)
    {
        this.backend = backend;
        this.nodeId = nodeId;
    }

    /** True if a world node serves the store. */
    public boolean isServed()
    {
        return !slots.isEmpty();
    }

    /** Reads the rating of an account in a queue. */
    public void read(final long owner, final long queue, final int attemptsMax, final ReadListener listener)
    {
        final OpenRequest request = open(owner);
        request.name = Keyword.text(queue);
        request.attemptsMax = attemptsMax;
        request.onRead = listener;
        final ReadOwnerEncoder packet = new ReadOwnerEncoder().wrapAndApplyHeader(buffer, 0, header)
            .requestId(request.id).owner(owner).fence(0).afterCollection(StoreLimits.RATINGS).nodeId(nodeId);
        packet.collectionsCount(1).next().collection(StoreLimits.RATINGS).isReadOnly(BooleanType.FALSE);
        start(request, packet.afterName(nameBefore(request.name)).limit());
    }

    /** Returns a name that no keyword lies between, so that the page begins with the document. */
    private static String nameBefore(final String keyword)
    {
        final int last = keyword.length() - 1;
        return last < 0 ? "" : keyword.substring(0, last) + (char)(keyword.charAt(last) - 1) + '~';
    }

    /**
     * Replaces the rating of an account in a queue. The listener receives any result but UNKNOWN.
     *
     * @param number of the write. All match nodes are one writer for each queue.
     */
    public void write(final long owner, final long queue, final long number, final long expectedVersion,
        final byte[] contents, final BiConsumer<WriteResult, RefusalCode> listener)
    {
        final OpenRequest request = open(owner);
        request.onWritten = listener;
        final WriteOwnerEncoder packet = new WriteOwnerEncoder().wrapAndApplyHeader(buffer, 0, header)
            .requestId(request.id).owner(owner).writer(Writers.ofRatings(TextHash.mix(queue))).number(number).fence(0)
            .instanceId(0).nodeId(nodeId).isRelease(BooleanType.FALSE).followsSeat(BooleanType.FALSE);
        packet.changesCount(1).next().collection(StoreLimits.RATINGS).expectedVersion(expectedVersion).delta(0)
            .kind(ChangeKind.PUT).name(Keyword.text(queue)).putContents(contents, 0, contents.length);
        start(request, packet.limit());
    }

    /** Ids follow the clock, so that a late reply to an earlier process of this node matches no request. */
    private OpenRequest open(final long owner)
    {
        lastRequestId = Math.max(lastRequestId + 1, nowNs);
        final OpenRequest request = new OpenRequest();
        request.id = lastRequestId;
        request.owner = owner;
        return request;
    }

    private void start(final OpenRequest request, final int length)
    {
        request.packet = Arrays.copyOf(buffer.byteArray(), length);
        send(request);
    }

    private void send(final OpenRequest request)
    {
        if (isServed())
        {
            backend.sendPacket(slots.nodeOf(request.owner, request.attempts), new UnsafeBuffer(request.packet),
                request.packet.length);
        }
        request.attempts++;
        request.dueNs = nowNs + SlotTable.REPEAT_NS;
        open.remove(request.id);
        open.put(request.id, request);
    }

    /** Repeats the requests that are due. Call this first in each duty cycle. */
    public int poll(final long newNowNs)
    {
        nowNs = newNowNs;
        int work = 0;
        for (OpenRequest request = firstDue(); request != null; request = firstDue(), work++)
        {
            if (request.attempts < request.attemptsMax)
            {
                send(request);
            }
            else
            {
                open.remove(request.id);
                request.onRead.onRead(RefusalCode.STORE_AWAY, StoreLimits.ABSENT, NO_CONTENTS);
            }
        }
        return work;
    }

    private OpenRequest firstDue()
    {
        final OpenRequest first = open.isEmpty() ? null : open.values().iterator().next();
        return first != null && nowNs - first.dueNs >= 0 ? first : null;
    }

    public void on(final SlotsChangedDecoder event)
    {
        slots.on(event);
        for (final OpenRequest request : List.copyOf(open.values()))
        {
            request.attempts = 0;
            send(request);
        }
    }

    /** A read that may be repeated for ever outlasts an outage of the store. Any other read ends at once. */
    public void on(final OwnerReadDecoder reply)
    {
        final OpenRequest request = open.get(reply.requestId());
        final boolean isFinal = reply.code() == RefusalCode.NONE || reply.code() == RefusalCode.OWNER_DELETED;
        if (request == null || request.onRead == null || request.owner != reply.owner() ||
            !isFinal && request.attemptsMax == Integer.MAX_VALUE)
        {
            return;
        }

        open.remove(request.id);
        reply.balances().forEach(OwnerReadDecoder.BalancesDecoder::sbeSkip);
        final OwnerReadDecoder.DocumentsDecoder document = reply.documents();
        if (document.hasNext() && document.next().name().equals(request.name))
        {
            final byte[] contents = new byte[document.contentsLength()];
            document.getContents(contents, 0, contents.length);
            request.onRead.onRead(RefusalCode.NONE, document.version(), contents);
        }
        else
        {
            request.onRead.onRead(isFinal ? reply.code() : RefusalCode.STORE_AWAY, StoreLimits.ABSENT, NO_CONTENTS);
        }
    }

    public void on(final OwnerWrittenDecoder reply)
    {
        final OpenRequest request = open.get(reply.requestId());
        if (request != null && request.onWritten != null && request.owner == reply.owner() &&
            reply.result() != WriteResult.UNKNOWN && reply.code() != RefusalCode.STORE_AWAY)
        {
            open.remove(request.id);
            request.onWritten.accept(reply.result(), reply.code());
        }
    }
}

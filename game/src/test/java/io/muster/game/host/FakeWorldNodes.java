package io.muster.game.host;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OwnerReadEncoder;
import io.muster.codecs.OwnerWrittenEncoder;
import io.muster.codecs.ReadOwnerDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteOwnerDecoder;
import io.muster.codecs.WriteResult;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.ArrayList;
import java.util.List;

/** Fake world nodes, which keep each request until the test replies. */
final class FakeWorldNodes
{
    private static final int STREAM = 99;

    private final List<WorldRequest> requests = new ArrayList<>();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final FakeSessionNodes network;

    /** A ReadOwner, whose number is 0, or a WriteOwner. The text is what a test compares. */
    record WorldRequest(
        int nodeId, long requestId, long owner, long fence, long number, String text, boolean followsSeat)
    {
    }

    FakeWorldNodes(final FakeSessionNodes network)
    {
        this.network = network;
        network.listener = this::onPacket;
    }

    private void onPacket(final int nodeId, final DirectBuffer packet, final int offset, final int length)
    {
        final MessageHeaderDecoder decoder = new MessageHeaderDecoder().wrap(packet, offset);
        if (decoder.templateId() == ReadOwnerDecoder.TEMPLATE_ID)
        {
            final ReadOwnerDecoder read = new ReadOwnerDecoder().wrapAndApplyHeader(packet, offset, decoder);
            final StringBuilder text = new StringBuilder("read " + read.fence());
            read.collections().forEach((it) -> text.append(' ').append(Keyword.text(it.collection())));
            text.append(read.afterNameLength() == 0 ? "" : " after " + read.afterName());
            requests.add(
                new WorldRequest(nodeId, read.requestId(), read.owner(), read.fence(), 0, text.toString(), false));
        }
        else if (decoder.templateId() == WriteOwnerDecoder.TEMPLATE_ID)
        {
            final WriteOwnerDecoder write = new WriteOwnerDecoder().wrapAndApplyHeader(packet, offset, decoder);
            final StringBuilder text = new StringBuilder(write.writer() + "/" + write.number());
            for (final WriteOwnerDecoder.ChangesDecoder change : write.changes())
            {
                text.append(' ').append(change.kind()).append(' ').append(change.name());
                change.skipContents();
            }
            text.append(write.isRelease() == BooleanType.TRUE ? " release" : "");
            requests.add(new WorldRequest(
                nodeId, write.requestId(), write.owner(), write.fence(), write.number(), text.toString(),
                write.followsSeat() == BooleanType.TRUE));
        }
    }

    /** Returns and removes the requests that have arrived. */
    List<WorldRequest> take()
    {
        final List<WorldRequest> taken = List.copyOf(requests);
        requests.clear();
        return taken;
    }

    /** Replies to a read with 5 coins, and with an empty document of each name. */
    void page(final WorldRequest read, final RefusalCode code, final boolean hasMore, final String... names)
    {
        final OwnerReadEncoder reply = new OwnerReadEncoder().wrapAndApplyHeader(buffer, 0, header)
            .requestId(read.requestId).owner(read.owner).code(code)
            .hasMore(hasMore ? BooleanType.TRUE : BooleanType.FALSE);
        reply.balancesCount(1).next().amount(5).asset("coins");
        final OwnerReadEncoder.DocumentsEncoder documents = reply.documentsCount(names.length);
        for (final String name : names)
        {
            documents.next().collection(Keyword.of("saves")).version(1).name(name).putContents(new byte[0], 0, 0);
        }
        network.deliver(STREAM, buffer, 0, reply.limit());
    }

    /** Replies to a write with 6 coins. */
    void written(final WorldRequest write, final WriteResult result, final RefusalCode code)
    {
        final OwnerWrittenEncoder reply = new OwnerWrittenEncoder().wrapAndApplyHeader(buffer, 0, header)
            .requestId(write.requestId).owner(write.owner).writer(write.fence).number(write.number).version(2)
            .code(code).result(result);
        reply.balancesCount(1).next().amount(6).asset("coins");
        network.deliver(STREAM, buffer, 0, reply.limit());
    }

    void succeed(final WorldRequest request)
    {
        if (request.number == 0)
        {
            page(request, RefusalCode.NONE, false);
        }
        else
        {
            written(request, WriteResult.STORED, RefusalCode.NONE);
        }
    }
}

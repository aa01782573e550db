package io.muster.world.service;

import io.muster.codecs.BooleanType;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ServiceRepliedEncoder;
import io.muster.codecs.ValueStringEncoder;
import io.muster.world.link.Outbox;
import io.muster.world.store.ListKey;
import io.muster.world.store.Store;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/** Sends results to players. The parts after the first are cut from the receipt, so any world node can send them. */
final class ResultParts
{
    static final int PART_BYTES_MAX = ValueStringEncoder.lengthMaxValue();

    private ResultParts()
    {
    }

    /** Returns the stored reply to a call, without a run. If the receipt is gone, the outcome counts as unknown. */
    static CompletableFuture<Reply> stored(
        final Store store, final long owner, final String list, final long id, final long digest)
    {
        return store.find(new ListKey(owner, list), id).thenApply((page) ->
            page.entries().isEmpty() ?
            Reply.of(RefusalCode.STORE_AWAY) : Reply.of(page.entries().get(0).contents(), digest));
    }

    /** Returns the ServiceReplied with the result from a byte on. A part ends between two characters. */
    static Outbox.Encoding partOf(final long callId, final Reply reply, final int start)
    {
        final byte[] text = reply.text().getBytes(StandardCharsets.UTF_8);
        final int from = Math.min(start, text.length);
        final int end = characterAt(text, Math.min(from + PART_BYTES_MAX, text.length));
        return (buffer, header) -> new ServiceRepliedEncoder().wrapAndApplyHeader(buffer, 0, header).callId(callId)
            .changesBalances(start == 0 && reply.changesBalances() ? BooleanType.TRUE : BooleanType.FALSE)
            .nextStart(end < text.length ? end : 0).putResult(text, from, end - from).limit();
    }

    private static int characterAt(final byte[] utf8, final int index)
    {
        return index < utf8.length && (utf8[index] & 0xC0) == 0x80 ? characterAt(utf8, index - 1) : index;
    }
}

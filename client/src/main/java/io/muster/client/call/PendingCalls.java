package io.muster.client.call;

import io.muster.client.facet.Facet;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.player.PlayerRequest;
import io.muster.codecs.player.RefusalClass;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The calls of a player that have no reply. They are repeated, also after a lost connection or a new login of the same
 * account. Allocates for each call, and nothing while there is none.
 */
public final class PendingCalls implements Facet
{
    /** Maximum number of calls without a reply; a further one fails with CALLS_TOO_MANY. */
    public static final int CALLS_MAX = 256;

    /** Calls that are sent at a time. Their replies together fit into the session node's buffer for one player. */
    private static final int SENT_MAX = 8;
    /** Above the ids of all other queries. */
    static final long QUERY_ID_BASE = 1L << 50;

    private final ArrayList<Call> calls = new ArrayList<>();
    private final CallChannel channel;
    private long lastCallId;

    /** A message whose {@code callId} and {@code attempt} are filled in later. */
    @FunctionalInterface
    public interface Encoding
    {
        /** Writes the message at offset 0, header first. @return its length, which is the encoder's limit. */
        int encode(MutableDirectBuffer buffer, MessageHeaderEncoder header);
    }

    public PendingCalls(final CallChannel channel)
    {
        this.channel = channel;
    }

    /** Returns a number that no other call or login of this player has. */
    public long newCallId()
    {
        return ++lastCallId;
    }

    /** Returns the future of a call that the SDK refuses itself. */
    public static <T> CompletableFuture<T> refused(final RefusalCode code)
    {
        return CompletableFuture.failedFuture(new CallRefusedException(code));
    }

    /** Starts a call or a query by its declared rule. */
    public <R> CompletableFuture<R> start(final PlayerRequest<R> request)
    {
        return start(List.of(request), 0, 0);
    }

    /** Starts a write of one or more parts. */
    public <R> CompletableFuture<R> start(final List<PlayerRequest<R>> parts, final long writer, final long number)
    {
        return decoded(parts.get(0), add(parts, writer, number));
    }

    /** Starts a write. @param onPart takes each part of the reply once; true sends the changed request for the next. */
    public <R> CompletableFuture<R> start(
        final PlayerRequest<R> request, final long writer, final long number, final Predicate<R> onPart)
    {
        final Encoding message = (buffer, header) -> request.encode(buffer, writer, number);
        return decoded(request, write(request.declaration().replyTemplateId(), message,
            (frame) -> onPart.test(request.decodeReply(frame)) ? message : null));
    }

    /** Starts a call, a query or a write that is repeated after each temporary refusal, also that of a replica. */
    public <R> CompletableFuture<R> startPlain(final PlayerRequest<R> request, final long writer, final long number)
    {
        final CompletableFuture<DirectBuffer> reply = add(List.of(request), writer, number);
        calls.stream().filter((call) -> call.reply == reply).forEach((call) -> call.outlastsReplicas = true);
        return decoded(request, reply);
    }

    private <R> CompletableFuture<DirectBuffer> add(
        final List<PlayerRequest<R>> parts, final long writer, final long number)
    {
        final PlayerRequest.Declaration declared = parts.get(0).declaration();
        final List<Encoding> messages =
            parts.stream().<Encoding>map((part) -> (buffer, header) -> part.encode(buffer, writer, number)).toList();
        return switch (declared.retry())
        {
            case QUERY -> query(declared.replyTemplateId(), messages.get(0));
            case CALL -> call(declared.replyTemplateId(), messages.get(0));
            case WRITE -> write(declared.replyTemplateId(), messages);
            case REQUEST -> throw new IllegalArgumentException("a request to the master is no call");
        };
    }

    /** Returns a future that fails with the refusal itself, which a dependent stage would wrap. */
    <R> CompletableFuture<R> decoded(final PlayerRequest<R> request, final CompletableFuture<DirectBuffer> frame)
    {
        final CompletableFuture<R> result = newFuture();
        frame.thenApply(request::decodeReply).thenApply(result::complete).exceptionally((failure) ->
            result.completeExceptionally(failure.getCause() instanceof CallRefusedException refusal &&
            refusal.code() == request.declaration().unknownAfter() ?
            refusal.withUnknownOutcome() : failure.getCause()));
        return result;
    }

    /** Starts a call, which fails with CALL_TIMED_OUT after too many attempts. @return a copy of the reply. */
    public CompletableFuture<DirectBuffer> call(final int replyTemplateId, final Encoding message)
    {
        return add(newCallId(), replyTemplateId, false, List.of(message));
    }

    /** Starts a write, which is sent after all earlier writes have a reply, and is repeated without a limit. */
    public CompletableFuture<DirectBuffer> write(final int replyTemplateId, final List<Encoding> parts)
    {
        return add(newCallId(), replyTemplateId, true, parts);
    }

    /**
     * Starts a write whose reply may have several parts. Later writes wait for the last part.
     *
     * @param onPart takes each part once, and returns the message that asks for the next part, or null.
     */
    public CompletableFuture<DirectBuffer> write(
        final int replyTemplateId, final Encoding message, final Function<DirectBuffer, Encoding> onPart)
    {
        final CompletableFuture<DirectBuffer> reply = write(replyTemplateId, List.of(message));
        calls.stream().filter((call) -> call.reply == reply).forEach((call) -> call.onPart = onPart);
        return reply;
    }

    /**
     * Starts a query of the replicas like a call, so that several can wait at a time. Its id has a range of its
     * own, apart from the query of a {@code FacetChannel}. A query has no attempt.
     */
    public CompletableFuture<DirectBuffer> query(final int resultTemplateId, final Encoding message)
    {
        return add(QUERY_ID_BASE + newCallId(), resultTemplateId, false, List.of(message));
    }

    /** Fails a query, unless a repeat may succeed. @return false if the query is not one of {@link #query}. */
    public boolean onQueryRefused(final long queryId, final RefusalCode code)
    {
        final boolean isOwn = queryId > QUERY_ID_BASE;
        if (isOwn)
        {
            onRefused(queryId, new CallRefusedException(code));
        }
        return isOwn;
    }

    /** Returns a future that reports the exceptions of its callbacks, as the futures of calls do. */
    public <T> CompletableFuture<T> newFuture()
    {
        return new ReportingFuture<>(Thread.currentThread(), channel);
    }

    private CompletableFuture<DirectBuffer> add(
        final long id, final int replyTemplateId, final boolean isWrite, final List<Encoding> messages)
    {
        if (!channel.isOpen() || calls.size() == CALLS_MAX)
        {
            return refused(channel.isOpen() ? RefusalCode.CALLS_TOO_MANY : RefusalCode.NOT_LOGGED_IN);
        }
        final Call call = new Call(id, replyTemplateId, isWrite,
            messages.stream().map(PendingCalls::encode).toList(),
            new ReportingFuture<>(Thread.currentThread(), channel));
        calls.add(call);
        send(channel.nowNs());
        return call.reply;
    }

    private static UnsafeBuffer encode(final Encoding message)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = message.encode(buffer, new MessageHeaderEncoder());
        return new UnsafeBuffer(buffer.byteArray(), 0, length);
    }

    /** Completes the call of a reply. The replies to repeated attempts are dropped. */
    public void onReply(final int templateId, final DirectBuffer frame)
    {
        final Call call = callOf(frame.getLong(MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN));
        if (call != null && call.replyTemplateId == templateId)
        {
            final Encoding next = call.onPart.apply(frame);
            if (next != null)
            {
                call.continueWith(newCallId(), encode(next));
                return;
            }
            final byte[] copy = new byte[frame.capacity()];
            frame.getBytes(0, copy);
            calls.remove(call);
            call.reply.complete(new UnsafeBuffer(copy));
        }
    }

    /** An earlier attempt of an account's write may be stored, so the lack of a world node never refuses it. */
    public void onRefused(final long callId, final CallRefusedException refusal)
    {
        final Call call = callOf(callId);
        if (call != null && !refusal.isTemporary() &&
            !(call.isWrite && refusal.code() == RefusalCode.NO_WORLD_NODE && !channel.isVisitor()) &&
            !(call.outlastsReplicas && RefusalClass.REPLICA.has(refusal.code())))
        {
            calls.remove(call);
            call.reply.completeExceptionally(refusal);
        }
    }

    /** Fails the sent calls whose messages pass a test. */
    public void giveUp(final Predicate<DirectBuffer> test, final RefusalCode code)
    {
        final List<Call> ended =
            calls.stream().filter((call) -> call.attempts.isSent() && test.test(call.messages.get(0))).toList();
        calls.removeAll(ended);
        ended.forEach((call) -> call.giveUp(code));
    }

    /** Fails all calls, since the player is closed. */
    public void onClosed(final RefusalCode code)
    {
        final List<Call> ended = List.copyOf(calls);
        calls.clear();
        ended.forEach((call) -> call.giveUp(code));
    }

    @Override
    public void onWelcome(final long latestEventSeq)
    {
        calls.forEach(Call::onReconnected);
    }

    @Override
    public void poll(final long nowNs)
    {
        for (int i = 0; i < calls.size(); i++)
        {
            final Call call = calls.get(i);
            if (hasTimedOut(call, nowNs))
            {
                calls.remove(i);
                call.giveUp(RefusalCode.CALL_TIMED_OUT);
                return; // The application's callback may have changed the calls or closed the player.
            }
        }
        send(nowNs);
    }

    private void send(final long nowNs)
    {
        boolean isWriting = false;
        for (int i = 0, sent = 0; i < calls.size() && sent < SENT_MAX; i++)
        {
            final Call call = calls.get(i);
            if (!call.isWrite || !isWriting)
            {
                isWriting |= call.isWrite;
                sent++;
                if (call.attempts.isDue(nowNs) && !hasTimedOut(call, nowNs))
                {
                    call.sendNext(channel, nowNs);
                }
            }
        }
    }

    private static boolean hasTimedOut(final Call call, final long nowNs)
    {
        return !call.isWrite && call.attempts.isExhausted() && call.attempts.isDue(nowNs);
    }

    private Call callOf(final long callId)
    {
        return calls.stream().filter((call) -> call.id == callId).findFirst().orElse(null);
    }
}

package io.muster.world.chat;

import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.RefusalCode;
import io.muster.node.Await;
import io.muster.world.erasure.ErasureRecord;
import io.muster.world.link.ReadRefusal;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Records the messages that moderators remove, and removes them again from a restored store. After a restore another
 * message may get the same number, so an entry also has the time of its message.
 */
public final class RemovedMessages implements AutoCloseable
{
    private static final long RETRY_MS = 200;

    private final ErasureRecord record;
    private final Chat chat;
    private volatile boolean isClosed;

    public RemovedMessages(final Path dir, final Chat chat, final Consumer<String> warnings)
    {
        this.chat = chat;
        record = new ErasureRecord(dir, "messages", 4, warnings);
    }

    public void add(final long nowMs, final long channelId, final StoredMessage message)
    {
        record.append(nowMs, channelId, message.number(), message.timeMs());
    }

    /**
     * Removes the recorded messages in the background, unless every channel has dropped them by their age.
     *
     * @param isAccepted true once the store may be changed.
     * @return completes when the store has none of the messages.
     */
    public CompletableFuture<Void> start(final long nowMs, final BooleanSupplier isAccepted)
    {
        final List<long[]> recent = new ArrayList<>();
        record.read((entries) ->
            entries.stream().filter((it) -> nowMs - it[3] <= Chat.LONG.keptMs()).forEach(recent::add));
        return CompletableFuture.runAsync(() -> recent.forEach((entry) ->
        {
            while (!isClosed && !(isAccepted.getAsBoolean() && remove(entry[1], entry[2], entry[3])))
            {
                Await.within(RETRY_MS, () -> isClosed);
            }
        }), Thread.ofPlatform().name("removed-messages").daemon()::start);
    }

    /** Returns false if the store is away. */
    private boolean remove(final long channelId, final long number, final long timeMs)
    {
        return chat.message(channelId, number)
            .thenCompose((it) -> it.timeMs() == timeMs && it.entry().kind() == ChatEntryKind.TEXT ?
            chat.remove(channelId, number) : CompletableFuture.completedFuture(it))
            .handle((it, error) -> error == null ||
            ReadRefusal.codeOf(error, RefusalCode.STORE_AWAY) != RefusalCode.STORE_AWAY).join();
    }

    @Override
    public void close()
    {
        record.flush();
        isClosed = true;
    }
}

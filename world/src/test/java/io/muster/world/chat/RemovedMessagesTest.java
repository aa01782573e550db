package io.muster.world.chat;

import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.world.ChatChannels;
import io.muster.world.link.Outbox;
import io.muster.world.store.MemoryStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RemovedMessagesTest
{
    private static final long TAVERN = ChatChannels.parse("tavern");

    @TempDir
    private Path dir;
    private long nowMs = 1;

    @Test
    void shouldRemoveAMessageAgainButNoLaterOneWithItsNumber()
    {
        final Chat lost = chatWith("rude");
        lost.post(TAVERN, 2, ChatEntry.ofStudio("rude too")).join();
        final RemovedMessages removed = new RemovedMessages(dir, lost, System.err::println);
        List.of(1, 2).forEach((number) -> removed.add(nowMs, TAVERN, lost.remove(TAVERN, number).join()));
        final Chat restored = chatWith("rude");
        nowMs++;
        restored.post(TAVERN, 2, ChatEntry.ofStudio("kind")).join();

        new RemovedMessages(dir, restored, System.err::println).start(nowMs, () -> true).join();

        assertEquals(ChatEntryKind.REMOVED, restored.message(TAVERN, 1).join().entry().kind());
        assertEquals("kind", restored.message(TAVERN, 2).join().entry().text());
    }

    private Chat chatWith(final String text)
    {
        final Chat chat = new Chat(new MemoryStore(() -> nowMs), new Outbox(() -> {}), () -> nowMs);
        chat.post(TAVERN, 1, ChatEntry.ofStudio(text)).join();
        return chat;
    }
}

package io.muster.world.store;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MemoryStoreTest extends StoreContract
{
    private final MemoryStore memory = new MemoryStore(nowMs::get);

    @Override
    Store openNode()
    {
        return memory;
    }

    @Test
    void shouldApplyAWriteWhoseReplyIsLost()
    {
        final Write write = writeOf(WRITER, 1, Change.add("coins", 5, ""));
        memory.loseNextReply();

        assertEquals(WriteOutcome.UNKNOWN, store.write(write).join());
        assertEquals(WriteResult.DUPLICATE, store.write(write).join().result());
    }

    @Test
    void shouldNotCountAnOutageAgainstAHolder()
    {
        load(10);
        load(11);
        memory.setAway(true);
        assertEquals(RefusalCode.STORE_AWAY, load(11).code());
        nowMs.addAndGet(10 * HOLDER_LOST_AFTER_MS);
        memory.setAway(false);

        assertEquals(RefusalCode.SAVE_PENDING, load(12).code());
        nowMs.addAndGet(HOLDER_LOST_AFTER_MS);
        assertEquals(RefusalCode.NONE, load(12).code());
    }
}

package io.muster.node.settings;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ThreadModeTest
{
    @Test
    void shouldSpreadAgentsOnlyIfThereIsAProcessorForEach()
    {
        assertEquals(ThreadMode.COMPACT, ThreadMode.forProcessors(1));
        assertEquals(ThreadMode.COMPACT, ThreadMode.forProcessors(4));
        assertEquals(ThreadMode.SPREAD, ThreadMode.forProcessors(5));
        assertEquals(ThreadMode.SPREAD, ThreadMode.forProcessors(64));
    }
}

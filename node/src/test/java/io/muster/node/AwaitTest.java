package io.muster.node;

import org.agrona.collections.MutableInteger;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AwaitTest
{
    @Test
    void shouldReturnWhenTheConditionHolds()
    {
        final MutableInteger checks = new MutableInteger();

        assertTrue(Await.within(60_000, () -> checks.incrementAndGet() == 3));
    }

    /** Each check takes 10 ms and is followed by a pause of 100 ms. A busy machine only lowers their number. */
    @Test
    void shouldCheckASlowConditionLessOften()
    {
        final MutableInteger checks = new MutableInteger();

        assertFalse(Await.within(1_000, () ->
        {
            checks.increment();
            Await.delay(10);
            return false;
        }));
        assertTrue(checks.get() <= 20, checks + " checks");
    }

    @Test
    void shouldThrowATimeoutThatNamesTheCondition()
    {
        final WaitTimeoutException timeout =
            assertThrows(WaitTimeoutException.class, () -> Await.until(0, () -> "a leader", () -> false));

        assertTrue(timeout.getMessage().matches("not within \\d+ s: a leader"), timeout::getMessage);
    }
}

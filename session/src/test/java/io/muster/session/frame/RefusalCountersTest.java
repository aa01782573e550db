package io.muster.session.frame;

import io.muster.codecs.RefusalCode;
import io.muster.node.status.Counters;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RefusalCountersTest
{
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = { "NONE", "NULL_VAL" })
    void shouldCountEachCode(final RefusalCode code)
    {
        final Counters counters = new Counters();
        final RefusalCounters refusals = new RefusalCounters(counters);
        refusals.count(code);

        assertEquals(1, refusals.total(code));
        assertEquals(1, counters.value(RefusalCounters.nameOf(code)));
    }

    @ParameterizedTest
    @EnumSource(names = { "RATE_LIMITED", "ACCOUNT_BANNED" })
    void shouldCountClosingsAmongRefusalsAndApart(final RefusalCode code)
    {
        final Counters counters = new Counters();
        final RefusalCounters refusals = new RefusalCounters(counters);
        final RefusalPublisher publisher = new RefusalPublisher(refusals);
        publisher.refused(new ExpandableArrayBuffer(), 0, code, RefusalPublisher.NO_TEXT);
        publisher.closing(new ExpandableArrayBuffer(), 0, code, RefusalPublisher.NO_TEXT);

        assertEquals(2, refusals.total(code));
        assertEquals(1, counters.sample("muster_session_closings_total", "", "code", code.name()).get());
    }
}

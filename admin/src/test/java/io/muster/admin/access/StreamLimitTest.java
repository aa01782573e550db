package io.muster.admin.access;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertThrows;

class StreamLimitTest
{
    private static List<Caller> owners(final Role role, final int count)
    {
        return IntStream.range(0, count).mapToObj((id) -> new Caller(id, "other", role, "")).toList();
    }

    @Test
    void shouldKeepStreamsForOperatorsWhenViewersHaveManyTokens()
    {
        final List<Caller> viewers = owners(Role.VIEWER, StreamLimit.VIEWER_STREAMS_MAX);

        assertThrows(RetryLaterException.class, () -> StreamLimit.check(new Caller(-1, "a", Role.VIEWER, ""), viewers));
        StreamLimit.check(new Caller(-1, "a", Role.OPERATOR, ""), viewers);
    }

    @Test
    void shouldLimitAllStreams()
    {
        assertThrows(RetryLaterException.class, () ->
            StreamLimit.check(new Caller(-1, "a", Role.ADMIN, ""), owners(Role.ADMIN, StreamLimit.STREAMS_MAX)));
    }
}

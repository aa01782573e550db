package io.muster.master.engine.moderation;

import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The rates of docs/reference/sanctions.md that the master counts. */
class KeptRatesTest
{
    /** Of both rates. */
    private static final long INTERVAL_MS = 10_000;

    private Community community = communityAt(Capability.SANCTIONS.level());

    @ParameterizedTest
    @ValueSource(longs = { 1, Community.VISITOR })
    void shouldCountWrongCodesAndNewRoomsAcrossLogins(final long id)
    {
        useUpRatesAndLogOut(id);
        community.log.addRestoredReplica();
        logIn(id);
        community.logOut(id);

        final long userId = logIn(id);
        assertEquals(List.of(RefusalCode.CODES_TOO_MANY, RefusalCode.RATE_LIMITED), tryBoth(userId));
        assertEquals(List.of(RefusalCode.CODE_UNKNOWN, RefusalCode.NONE), tryBoth(2));
        community.log.advanceByOneTick(INTERVAL_MS);
        assertEquals(List.of(RefusalCode.CODE_UNKNOWN, RefusalCode.NONE), tryBoth(userId));
        assertEquals(List.of(RefusalCode.CODES_TOO_MANY, RefusalCode.RATE_LIMITED), tryBoth(userId));
    }

    @Test
    void shouldKeepARecordOnlyUntilBothRatesHaveRecovered()
    {
        useUpRatesAndLogOut(1);
        community.logOut(2);
        community.log.advanceByOneTick(9 * INTERVAL_MS);
        assertEquals(List.of("1"), community.rows("kept-rates", "id"));

        community.log.advanceByOneTick(INTERVAL_MS);
        assertEquals(List.of(), community.rows("kept-rates", "id"));
    }

    @Test
    void shouldStartAnewAtEachLoginBelowLevelSix()
    {
        community = communityAt(FeatureLevel.WORLD);
        useUpRatesAndLogOut(1);

        assertEquals(List.of(RefusalCode.CODE_UNKNOWN, RefusalCode.NONE), tryBoth(logIn(1)));
    }

    private void useUpRatesAndLogOut(final long id)
    {
        final long userId = logIn(id);
        IntStream.range(0, 10).forEach((i) -> tryBoth(userId));
        assertEquals(List.of(RefusalCode.CODES_TOO_MANY, RefusalCode.RATE_LIMITED), tryBoth(userId));
        community.logOut(id);
    }

    private List<RefusalCode> tryBoth(final long userId)
    {
        return List.of(community.sendWrongCode(userId), community.createAndEnd(userId));
    }

    private long logIn(final long id)
    {
        if (id == Community.VISITOR)
        {
            return community.logInVisitor();
        }
        community.logIn(id);

        return community.userOf(id);
    }

    private static Community communityAt(final int level)
    {
        return new Community(level, TestLog.SETTINGS.with(ClusterSetting.CREATE_INTERVAL_MS, INTERVAL_MS));
    }
}

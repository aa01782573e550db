package io.muster.checks;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

/** Runs tests twice, as Failsafe does. Each of them fails in its first run only. */
class RerunOnlyTimeoutsTest
{
    private static final Set<String> SEEN = new HashSet<>();

    @Test
    void shouldLetOnlyATimeoutPassInTheSecondRun()
    {
        assertEquals(List.of("loses()", "timesOut()", "timesOutAndLoses()"), failures(FailsOnce.class));
        assertEquals(List.of("loses()", "timesOutAndLoses()"), failures(FailsOnce.class));
    }

    @Test
    void shouldMakeAFailedSetUpFinal()
    {
        assertEquals(1, failures(SetUpFailsOnce.class).size());
        assertEquals(1, failures(SetUpFailsOnce.class).size());
    }

    private static List<String> failures(final Class<?> tests)
    {
        final SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(selectClass(tests))
            .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true").build(), results);
        return results.getSummary().getFailures().stream()
            .map((failure) -> failure.getTestIdentifier().getDisplayName()).sorted().toList();
    }

    static class FailsOnce
    {
        @Test
        void loses()
        {
            assertFalse(SEEN.add("loses"), "a message is lost");
        }

        @Test
        void timesOut()
        {
            timeOutOnce("timesOut");
        }

        @Test
        void timesOutAndLoses()
        {
            timeOutOnce("timesOutAndLoses");
        }

        @AfterEach
        void judge(final TestInfo test)
        {
            assertFalse(test.getDisplayName().contains("AndLoses") && SEEN.add("judge"), "a message is lost");
        }

        private static void timeOutOnce(final String name)
        {
            if (SEEN.add(name))
            {
                throw new IllegalStateException(new TimeoutException());
            }
        }
    }

    static class SetUpFailsOnce
    {
        @BeforeAll
        static void start()
        {
            assertFalse(SEEN.add("start"), "the replicas have diverged");
        }

        @Test
        void needsTheSetUp()
        {
            assertFalse(SEEN.add("start"));
        }
    }
}

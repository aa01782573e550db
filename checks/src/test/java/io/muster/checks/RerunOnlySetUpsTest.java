package io.muster.checks;

import io.muster.build.FirstStart;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import java.util.List;
import java.util.concurrent.TimeoutException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

/** Runs tests twice, as Failsafe does. Each of them fails in its first run only. */
class RerunOnlySetUpsTest
{
    private static boolean isFirstRun;

    @ParameterizedTest
    @ValueSource(classes = { LateStart.class, LateStartOfAClass.class })
    void shouldRepeatALateFirstStart(final Class<?> test)
    {
        assertEquals(1, failures(test, true).size());
        assertEquals(List.of(), failures(test, false));
    }

    @ParameterizedTest
    @ValueSource(classes = {
        MissingMessage.class, UnequalDigestInASetUp.class, LateRestart.class, CrashAtTheStart.class,
        LossInACleanUp.class, LossInAConstructor.class, LossInADynamicTest.class })
    void shouldKeepEveryOtherFailure(final Class<?> test)
    {
        final List<Throwable> first = failures(test, true);

        assertEquals(1, first.size());
        assertEquals(first, failures(test, false).stream().map(Throwable::getCause).toList());
    }

    private static List<Throwable> failures(final Class<?> test, final boolean isFirst)
    {
        isFirstRun = isFirst;
        final SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(selectClass(test))
            .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true").build(), results);
        return results.getSummary().getFailures().stream().map((failure) -> failure.getException()).toList();
    }

    private static void await(final String what)
    {
        if (isFirstRun)
        {
            throw new IllegalStateException(new TimeoutException(what));
        }
    }

    static class MissingMessage
    {
        @Test
        void receives()
        {
            await("a message");
        }
    }

    static class LateStart extends MissingMessage
    {
        @BeforeEach
        void start()
        {
            FirstStart.run(() -> await("a leader"));
        }
    }

    static class LateStartOfAClass extends MissingMessage
    {
        @BeforeAll
        static void start()
        {
            FirstStart.run(() -> assertFalse(isFirstRun, "up: muster: M0206 game-1 is not ready"));
        }
    }

    static class UnequalDigestInASetUp extends MissingMessage
    {
        @BeforeAll
        static void compare()
        {
            await("equal digests");
        }
    }

    static class LateRestart
    {
        @Test
        void restarts()
        {
            FirstStart.run(() -> await("a leader"));
        }
    }

    static class CrashAtTheStart extends MissingMessage
    {
        @BeforeEach
        void start()
        {
            FirstStart.run(() -> assertFalse(isFirstRun, "a replica has ended"));
        }
    }

    static class LossInACleanUp extends LateStart
    {
        @AfterEach
        void compare()
        {
            await("equal digests");
        }
    }

    static class LossInAConstructor extends MissingMessage
    {
        LossInAConstructor()
        {
            await("a message");
        }
    }

    static class LossInADynamicTest
    {
        @TestFactory
        DynamicTest scenario()
        {
            return DynamicTest.dynamicTest("receives", () -> await("a message"));
        }
    }
}

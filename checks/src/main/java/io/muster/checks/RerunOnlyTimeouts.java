package io.muster.checks;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * An extension of all long tests that makes a failure final, unless the failure is a time-out.
 * <p>
 * Failsafe runs a failed test once more, in the same process, whatever the cause. A busy machine explains a time-out,
 * but not a lost, duplicated or diverged message, and a lucky second run must not hide such a defect. So the second
 * run of such a test fails at once, with the first failure.
 */
public final class RerunOnlyTimeouts
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback
{
    /** By the unique id of a test or class. Static, since each run creates its own extension. */
    private static final Map<String, Throwable> FINAL_FAILURES = new ConcurrentHashMap<>();

    @Override
    public void beforeAll(final ExtensionContext context)
    {
        repeatFinalFailure(context);
    }

    @Override
    public void beforeEach(final ExtensionContext context)
    {
        repeatFinalFailure(context);
    }

    @Override
    public void afterEach(final ExtensionContext context)
    {
        recordFinalFailure(context);
    }

    @Override
    public void afterAll(final ExtensionContext context)
    {
        recordFinalFailure(context);
    }

    private static void repeatFinalFailure(final ExtensionContext context)
    {
        final Throwable failure = FINAL_FAILURES.get(context.getUniqueId());
        if (failure != null)
        {
            throw new AssertionError("no second run, since the first failure is not a time-out: " + failure, failure);
        }
    }

    private static void recordFinalFailure(final ExtensionContext context)
    {
        context.getExecutionException().filter((failure) -> !isTimeout(failure))
            .ifPresent((failure) -> FINAL_FAILURES.putIfAbsent(context.getUniqueId(), failure));
    }

    /** JUnit adds a failed assertion of a clean-up method as suppressed. Libraries have their own time-out types. */
    private static boolean isTimeout(final Throwable failure)
    {
        return Stream.of(failure.getSuppressed()).noneMatch(AssertionError.class::isInstance) &&
            Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch((cause) -> cause.getClass().getSimpleName().matches("\\w*Timeout(Exception|Error)"));
    }
}

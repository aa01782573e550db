package io.muster.checks;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An extension of all long tests that makes each failure final, except a late {@code FirstStart} before the test's
 * method has begun.
 * <p>
 * Failsafe runs a failed test once more, in the same process, whatever the cause. A test notices a lost message or an
 * unequal digest by waiting in vain, so a time-out may be a defect, and a lucky second run must not hide it. The second
 * run therefore fails at once, with the first failure. The class records failures as a listener, since the callbacks of
 * an extension do not see those of constructors and dynamic tests.
 */
public final class RerunOnlySetUps
    implements TestExecutionListener, BeforeAllCallback, BeforeEachCallback, BeforeTestExecutionCallback
{
    // Both hold unique ids. They are static, since each run creates its own listener and extension.
    private static final Map<String, Throwable> FINAL_FAILURES = new ConcurrentHashMap<>();
    private static final Set<String> BEGUN = ConcurrentHashMap.newKeySet();

    @Override
    public void executionFinished(final TestIdentifier test, final TestExecutionResult result)
    {
        // A dynamic test counts as a part of its factory method.
        final String id = test.getUniqueId().replaceFirst("/\\[dynamic-.*", "");
        if (result.getStatus() == TestExecutionResult.Status.FAILED)
        {
            result.getThrowable().filter((failure) -> BEGUN.contains(id) || !isLateStart(failure))
                .ifPresent((failure) -> FINAL_FAILURES.putIfAbsent(id, failure));
        }
    }

    /** JUnit adds the failure of a clean-up method as suppressed. */
    private static boolean isLateStart(final Throwable failure)
    {
        return failure.getClass().getName().equals(TestSummary.LATE_START) && failure.getSuppressed().length == 0;
    }

    @Override
    public void beforeTestExecution(final ExtensionContext context)
    {
        BEGUN.add(context.getUniqueId());
    }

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

    private static void repeatFinalFailure(final ExtensionContext context)
    {
        final Throwable failure = FINAL_FAILURES.get(context.getUniqueId());
        if (failure != null)
        {
            throw new AssertionError("no second run, since the failure is not a late set-up: " + failure, failure);
        }
        context.getParent().ifPresent(RerunOnlySetUps::repeatFinalFailure);
    }
}

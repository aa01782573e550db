package io.muster.failover.sdk;

import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import io.muster.operations.local.ProcessKind;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** The steps of a scenario for one driver, with their variables. */
public final class ScenarioRun
{
    private static final Pattern VARIABLE = Pattern.compile("\\$([a-z]+)(\\.[a-z]+)?");
    private static final Pattern CHECKED = Pattern.compile("(.*) ([=~-])> ?(.*)");
    private static final AtomicInteger NAMES = new AtomicInteger(100);
    private static final long REPEAT_MS_MIN = 10;
    /** Stays below the rates that a session node allows. */
    private static final long REPEAT_MS_MAX = 100;

    private final Map<String, String> variables = new HashMap<>();
    private final Driver driver;
    private final Operator operator;
    private String result;

    public ScenarioRun(final Driver driver, final Operator operator)
    {
        this.driver = driver;
        this.operator = operator;
        variables.put("sdk", driver.name());
    }

    public void take(final String step)
    {
        final Matcher checked = CHECKED.matcher(step);
        final Supplier<String> text = () -> driver.name() + ": " + step + " gives '" + result + "'";
        if (step.startsWith("muster "))
        {
            // A master takes one command of an operator at a time.
            synchronized (operator)
            {
                operator.run(expand(step).substring("muster ".length()));
            }
        }
        else if (!checked.matches())
        {
            assertFalse(execute(step).startsWith("!"), text);
        }
        else if (checked.group(2).equals("="))
        {
            assertEquals(expand(checked.group(3)), execute(checked.group(1)), text);
        }
        else if (checked.group(2).equals("~"))
        {
            repeat(text, () -> expand(checked.group(3)).equals(execute(checked.group(1))));
        }
        else
        {
            repeat(text, () -> execute(checked.group(1)).matches("[^!].*"));
            variables.put(checked.group(3).substring(1), result);
        }
    }

    private static void repeat(final Supplier<String> text, final BooleanSupplier isReached)
    {
        final AtomicLong pauseMs = new AtomicLong(REPEAT_MS_MIN);
        Await.until(Integer.getInteger("muster.stepS", Operator.COMMAND_S), text, () ->
        {
            final boolean isDone = isReached.getAsBoolean();
            Await.delay(isDone ? 0 : pauseMs.getAndUpdate((ms) -> Math.min(2 * ms, REPEAT_MS_MAX)));
            return isDone;
        });
    }

    private String execute(final String step)
    {
        result = step.startsWith("mail ") ? mailedCode(expand(step).split(" ")) : driver.execute(expand(step));
        return result;
    }

    private String mailedCode(final String[] words)
    {
        final Pattern mail = Pattern.compile(
            "mail to " + Pattern.quote(words[1] + ": " + words[2]) + ".* ([A-Z0-9]{5}-[A-Z0-9]{5}) ");
        return operator.cluster().nodes(ProcessKind.WORLD).stream().flatMap((node) ->
        {
            try
            {
                return mail.matcher(Files.readString(node.spec().log())).results().map((it) -> it.group(1));
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        }).findFirst().orElse("");
    }

    private String expand(final String text)
    {
        return VARIABLE.matcher(text).replaceAll((match) -> Matcher.quoteReplacement(
            match.group(2) != null ? driver.execute(match.group(1) + " " + match.group(2).substring(1)) :
            match.group(1).equals("new") ? driver.name() + NAMES.incrementAndGet() : variables.get(match.group(1))));
    }
}

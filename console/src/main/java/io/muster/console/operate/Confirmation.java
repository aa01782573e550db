package io.muster.console.operate;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.Console;
import java.util.Locale;

/** Asks an operator on the terminal. */
public final class Confirmation
{
    private Confirmation()
    {
    }

    /** True if input and output are a terminal. */
    public static boolean isPossible()
    {
        return System.console() != null;
    }

    /** Returns true if the operator agrees. @throws CodedException CONFIRMATION_MISSING without a terminal. */
    public static boolean ask(final String question)
    {
        final Console console = System.console();
        if (console == null)
        {
            throw new CodedException(ErrorCode.CONFIRMATION_MISSING, "there is no terminal to ask: " + question);
        }
        final String reply = console.readLine("%s [y/N] ", question);
        return reply != null && reply.strip().toLowerCase(Locale.ROOT).startsWith("y");
    }

    /**
     * Confirms a change that can lose data or availability. The operator must repeat a name.
     *
     * @param given the value of {@code --confirm}, or null to ask on the terminal.
     * @throws CodedException CONFIRMATION_MISSING.
     */
    public static void requireName(final String name, final String given, final String consequence)
    {
        final Console console = System.console();
        final String reply = given != null || console == null ? given :
            console.readLine("Attention: %s. Type %s to confirm: ", consequence, name);
        if (!name.equals(reply))
        {
            throw new CodedException(ErrorCode.CONFIRMATION_MISSING, consequence + "; confirm with --confirm " + name);
        }
    }
}

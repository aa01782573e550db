package io.muster.benchmarks.connections;

import io.muster.node.settings.Settings;
import io.muster.session.SessionNode;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * The main method of a session node that measures its own memory: for each line of its input it prints one line with
 * {@link NodeMemory}. It stops at the end of its input. Its arguments are settings, as {@code name=value}.
 */
public final class MeasuredSessionNode
{
    private MeasuredSessionNode()
    {
    }

    public static void main(final String[] args) throws IOException
    {
        final Map<String, String> values = new HashMap<>();
        for (final String argument : args)
        {
            final int separator = argument.indexOf('=');
            values.put(argument.substring(0, separator), argument.substring(separator + 1));
        }
        final Settings settings = Settings.of(null, values);
        try (SessionNode node = new SessionNode(settings))
        {
            settings.rejectUnknown();
            settings.validate();
            System.out.println(node.start(MeasuredSessionNode::fail));
            final BufferedReader input =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
            while (input.readLine() != null)
            {
                System.out.println(NodeMemory.ofThisProcess().toLine());
            }
        }
        System.exit(0);
    }

    private static void fail(final Throwable reason)
    {
        reason.printStackTrace();
        Runtime.getRuntime().halt(1);
    }
}

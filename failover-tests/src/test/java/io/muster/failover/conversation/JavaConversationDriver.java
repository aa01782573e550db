package io.muster.failover.conversation;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.channels.spi.SelectorProvider;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The driver of the Java SDK for the runner of conversations. */
public final class JavaConversationDriver
{
    private final List<ScriptedChannel> channels = ((ScriptedSelectors)SelectorProvider.provider()).channels;
    private JavaApplication application = new JavaApplication(1);

    private JavaConversationDriver()
    {
    }

    public static void main(final String[] arguments)
    {
        System.setProperty(SelectorProvider.class.getName(), ScriptedSelectors.class.getName());
        new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines().map((line) -> line.split(" ", 3))
            .forEach(new JavaConversationDriver()::execute);
    }

    private void execute(final String[] words)
    {
        switch (words[0])
        {
            case "features" -> System.out.println(
                "features nearer nearest banReason stateAfterGap " + String.join(" ", application.verbs.keySet()));
            case "start" -> application = new JavaApplication(Long.parseLong(words[1]));
            case "advance" -> application.nowNs += TimeUnit.MILLISECONDS.toNanos(Long.parseLong(words[1]));
            case "opened" -> channels.get(Integer.parseInt(words[1])).isAccepted = true;
            case "closed" -> channels.get(Integer.parseInt(words[1])).isDropped = true;
            case "receive" -> channels.get(Integer.parseInt(words[1])).incoming.add(HexFormat.of().parseHex(words[2]));
            case "app" -> application.verbs.get(words[1]).accept(words.length > 2 ? words[2] : "");
            default -> throw new IllegalArgumentException("no command: " + words[0]);
        }
        application.poll();
        System.out.println("done");
    }
}

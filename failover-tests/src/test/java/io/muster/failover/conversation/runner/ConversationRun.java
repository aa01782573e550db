package io.muster.failover.conversation.runner;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plays one conversation, and judges the client. The frames of one socket must come in the expected order, and so must
 * the results with the same first word. Each action of the client must be expected before the script acts again.
 */
final class ConversationRun
{
    /** The quiet time after the last step, which is longer than any pause before a repeat. */
    private static final int END_MS = 3_200;
    /** The clock takes short steps where the short pauses are: at the start of a wait, and while the client acts. */
    private static final int SHORT_STEP_MS = 10;
    private static final int LONG_STEP_MS = 100;
    private static final int ACTIONS_SHOWN_MAX = 3;

    private final Set<String> ignored = new HashSet<>(Set.of("CheckIn", "PlayerHeartbeat", "EventAck", "OutputAck"));
    private final List<ClientAction> unmatched = new ArrayList<>();
    /** The ignored actions since the script has last acted. A step may still ask for one. */
    private final List<ClientAction> noise = new ArrayList<>();
    /** The steps with maybe or later that have not happened yet. */
    private final List<Conversation.ScriptStep> standing = new ArrayList<>();
    private final Variables variables = new Variables();
    private final ScriptedNodes nodes;
    private final Consumer<String> trace;
    private String place;
    private String lastKind = "";

    private record ClientAction(Phrase phrase, long timeMs)
    {
    }

    ConversationRun(final DriverProcess driver, final WireCodec codec, final Consumer<String> trace)
    {
        nodes = new ScriptedNodes(driver, codec, this::observe);
        this.trace = trace;
    }

    /** Returns the file and the line of the present step. */
    String place()
    {
        return place;
    }

    /** @throws IllegalArgumentException if the client departs from the conversation. */
    void play(final Conversation conversation)
    {
        for (final Conversation.ScriptStep step : conversation.steps)
        {
            place = step.place();
            switch (step.mode().isEmpty() ? step.kind() : step.mode())
            {
                case "maybe", "later" -> allow(step);
                case "sees", ">", "closes", "connects" -> expect(step.phrase(), step.minMs(), step.maxMs());
                case "renews" -> renew(step.phrase().word(0), step.maxMs());
                case "ignore" -> ignored.add(step.phrase().word(1));
                default -> act(step.kind(), step.phrase());
            }
            lastKind = step.kind();
        }
        expectNothing(END_MS, "after the last step");
        for (final Conversation.ScriptStep step : standing)
        {
            place = step.place();
            Phrase.require(step.mode().equals("maybe"), difference(variables.show(step.phrase()), "nothing"));
        }
    }

    private void observe(final Phrase action)
    {
        trace.accept(nodes.nowMs() + " ms: " + action);
        standing.stream().filter((it) -> variables.match(it.phrase(), action)).findFirst().ifPresentOrElse(
            standing::remove,
            () -> (isIgnored(action) ? noise : unmatched).add(new ClientAction(action, nodes.nowMs())));
    }

    private void allow(final Conversation.ScriptStep step)
    {
        unmatched.stream().filter((it) -> variables.match(step.phrase(), it.phrase)).findFirst()
            .ifPresentOrElse(unmatched::remove, () -> standing.add(step));
    }

    private void act(final String kind, final Phrase step)
    {
        // Calls in a row are one action, so that the steps after the last call can expect all their frames.
        if (!kind.equals("app") || !lastKind.equals("app"))
        {
            expectNothing(0, "before this step");
        }
        if (!variables.know(step))
        {
            return; // The step replies to a frame with "maybe", which has not come.
        }
        noise.clear();
        trace.accept(nodes.nowMs() + " ms: " + variables.show(step));
        switch (kind)
        {
            case "app" -> nodes.execute(step.words().stream().map(variables::resolve).collect(Collectors.joining(" ")));
            case "wait" -> expectNothing(Integer.parseInt(step.word(1)), "for " + step.word(1) + " ms");
            case "regions" -> nodes.locate(step.from(1).words());
            case "lag" -> nodes.lag(Integer.parseInt(step.word(1)), Integer.parseInt(step.word(2)));
            case "opens" -> nodes.open(step.word(0));
            case "drops" -> nodes.drop(step.word(0));
            case "hangs" -> nodes.hang(step.word(0));
            case "<", "<<" -> nodes.send(step.word(0), step.from(2), kind.equals("<<"), variables);
            default ->
            {
                // The runner has checked "needs" before the start.
            }
        }
    }

    private void expect(final Phrase step, final int minMs, final int maxMs)
    {
        final boolean isConnect = step.word(1).equals("connects");
        final Phrase expected = isConnect ? Phrase.of("?", "connects", step.word(2)) : step;
        final List<ClientAction> actions = isIgnored(step) ? noise : unmatched;
        final long startMs = nodes.nowMs();
        final ClientAction action = await(actions, maxMs,
            (it) -> actions == noise ? variables.match(expected, it) : laneOf(it).equals(laneOf(expected)));
        final long afterMs = action == null ? 0 : Math.max(0, action.timeMs - startMs);
        if (action == null || afterMs < minMs || !variables.match(expected, action.phrase))
        {
            throw new IllegalArgumentException(difference(
                variables.show(step) + ", in " + minMs + ".." + maxMs + " ms",
                action != null ? action.phrase + ", after " + afterMs + " ms" : summaryOf(actions)));
        }
        actions.remove(action);
        if (isConnect)
        {
            nodes.name(step.word(0));
        }
    }

    private static String summaryOf(final List<ClientAction> actions)
    {
        final int earlier = Math.max(0, actions.size() - ACTIONS_SHOWN_MAX);
        return actions.isEmpty() ? "nothing" :
            "only " + actions.stream().skip(earlier).map(ClientAction::phrase).toList() +
            (earlier == 0 ? "" : ", after " + earlier + " more that --trace shows");
    }

    /** A client may continue on its connection, or replace the connection by one to any node. */
    private void renew(final String socket, final int maxMs)
    {
        final ClientAction next = await(unmatched, maxMs, (it) -> it.word(0).equals(socket));
        if (next != null && next.phrase.word(1).equals("closes"))
        {
            unmatched.remove(next);
            expect(Phrase.of(socket, "connects", "*"), 0, maxMs);
            nodes.open(socket);
        }
    }

    private void expectNothing(final int ms, final String when)
    {
        final long startMs = nodes.nowMs();
        final ClientAction action = await(unmatched, ms, (it) -> true);
        if (action != null)
        {
            throw new IllegalArgumentException(difference(
                "nothing " + when, action.phrase + ", after " + Math.max(0, action.timeMs - startMs) + " ms"));
        }
    }

    /** Advances the clock until a list has a wanted action. Returns null if the time passes first. */
    private ClientAction await(final List<ClientAction> actions, final int maxMs, final Predicate<Phrase> isWanted)
    {
        final long startMs = nodes.nowMs();
        while (true)
        {
            final Optional<ClientAction> found = actions.stream().filter((it) -> isWanted.test(it.phrase)).findFirst();
            final long waitedMs = nodes.nowMs() - startMs;
            if (found.isPresent() || waitedMs == maxMs)
            {
                return found.orElse(null);
            }
            final boolean isBusy = actions.stream().anyMatch((it) -> it.timeMs == nodes.nowMs());
            final long stepMs = isBusy || waitedMs < LONG_STEP_MS ? SHORT_STEP_MS : LONG_STEP_MS;
            nodes.advance(Math.min(maxMs - waitedMs, Math.min(stepMs, nodes.stepMaxMs())));
        }
    }

    private boolean isIgnored(final Phrase action)
    {
        return ignored.contains(action.word(action.word(0).equals("sees") ? 1 : 2));
    }

    private static String laneOf(final Phrase action)
    {
        return action.word(action.word(0).equals("sees") ? 1 : 0);
    }

    private static String difference(final String expected, final String actual)
    {
        return "expected: " + expected + "\n  came:     " + actual;
    }
}

package io.muster.failover.conversation.runner;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A title with its steps. Each step is checked when it is added, so a malformed conversation never starts. */
final class Conversation
{
    /** The time for an expected action without {@code in}. It leaves room for a client that polls. */
    private static final int SOON_MS = 300;
    private static final Pattern PREFIX = Pattern.compile("(?:in (\\d{1,6})\\.\\.(\\d{1,6}) |(maybe|later) )?(.*)");
    private static final Pattern EXPECTED = Pattern.compile("sees .+|[A-Z] (> \\w[\\w|]*|closes|connects \\S+)");
    private static final Pattern SCRIPTED = Pattern.compile(
        "app .+|wait \\d{1,6}|needs \\w+|ignore \\w+|regions( \\w+){1,9}|lag \\d \\d{1,4}|" +
        "[A-Z] (<<? \\w+|opens|drops|hangs|renews)");

    final String place;
    final String title;
    final List<ScriptStep> steps = new ArrayList<>();
    /** The verbs and other features that a driver must have. */
    final Set<String> features = new TreeSet<>();
    private final Set<String> socketsAndVariables = new HashSet<>();

    /** @param mode maybe, later, or empty. */
    record ScriptStep(String place, String mode, int minMs, int maxMs, Phrase phrase)
    {
        String kind()
        {
            return phrase.word(phrase.word(0).length() == 1 ? 1 : 0);
        }
    }

    Conversation(final String place, final String title)
    {
        this.place = place;
        this.title = title;
    }

    /** @param declared the number of arguments of each feature. */
    void add(final String where, final String line, final WireCodec codec, final Map<String, Integer> declared)
    {
        final Matcher parts = PREFIX.matcher(line);
        Phrase.require(parts.matches(), "this is no step: " + line);
        final Phrase phrase = Phrase.parse(parts.group(4));
        final boolean isTimed = parts.group(1) != null;
        final ScriptStep step = new ScriptStep(where, Objects.toString(parts.group(3), ""),
            isTimed ? Integer.parseInt(parts.group(1)) : 0, isTimed ? Integer.parseInt(parts.group(2)) : SOON_MS,
            phrase);
        final String words = String.join(" ", phrase.words());
        final boolean isExpected = EXPECTED.matcher(words).matches();
        Phrase.require(isExpected || parts.start(4) == 0 && SCRIPTED.matcher(words).matches(),
            "this is no step: " + line);
        Phrase.require(step.minMs <= step.maxMs, "the time ends before it begins");
        Phrase.require(phrase.fields().isEmpty() || step.kind().matches("[<>]+"), "only a message has fields");
        checkNames(step, isExpected);
        switch (step.kind())
        {
            case ">", "<", "<<" -> List.of(phrase.word(2).split("\\|"))
                .forEach((name) -> checkMessage(new Phrase(List.of(name), phrase.fields()), isExpected, codec));
            case "app", "needs" ->
            {
                final Integer arguments = declared.get(phrase.word(1));
                Phrase.require(arguments != null, "no feature " + phrase.word(1) + " is declared");
                Phrase.require(step.kind().equals("needs") || arguments == phrase.words().size() - 2,
                    "the number of arguments of " + phrase.word(1) + " is " + arguments);
                features.add(phrase.word(1));
            }
            default -> Phrase.require(!step.kind().equals("connects") || step.mode.isEmpty(),
                "a connection cannot be " + step.mode);
        }
        steps.add(step);
    }

    private void checkNames(final ScriptStep step, final boolean isExpected)
    {
        final String socket = step.phrase.word(0);
        if (step.kind().equals("connects"))
        {
            socketsAndVariables.add(socket);
        }
        Phrase.require(socket.length() > 1 || socketsAndVariables.contains(socket), socket + " has not connected");
        final String text = step.phrase.toString().replaceAll("'[^']*'", "");
        Variables.NAME.matcher(text).results().forEach((it) -> Phrase.require(
            !socketsAndVariables.add(it.group()) || isExpected && text.charAt(it.start() - 1) != '!',
            it.group() + " has no value yet"));
    }

    private static void checkMessage(final Phrase message, final boolean isOfClient, final WireCodec codec)
    {
        final String flow = codec.schema().message(message.word(0)).flow();
        Phrase.require(flow.split(">")[isOfClient ? 0 : 1].contains("player"), message.word(0) + " goes " + flow);
        codec.encode(message, false,
            (text) -> text.matches(isOfClient ? ".*[$*|!].*" : "\\$\\w+") ? null : new Variables().resolve(text));
    }
}

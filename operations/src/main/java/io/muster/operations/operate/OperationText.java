package io.muster.operations.operate;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Sentences about operations. */
public final class OperationText
{
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");
    private static final Set<String> CHANGE_ONE_PROCESS = Set.of("start", "stop", "restart", "replace", "drill");
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT).withZone(ZoneId.systemDefault());

    private OperationText()
    {
    }

    /** Cuts a text to the limit of a field of the log, between two characters. */
    public static String shorten(final String text, final int bytesMax)
    {
        String shortened = text;
        while (shortened.getBytes(StandardCharsets.UTF_8).length > bytesMax)
        {
            shortened = shortened.substring(0, shortened.offsetByCodePoints(shortened.length(), -1));
        }
        return shortened;
    }

    /** Returns for example {@code roll op-418 (anna, since 14:02, 4 of 7)}. */
    public static String describe(final Operation operation)
    {
        final String by = operation.text("by");
        return operation + " (" + (by.isEmpty() ? "" : by + ", ") + "since " + time(operation.number("beganMs")) +
            (operation.number("total") == 0 ? "" : ", " + parts(operation)) + ")";
    }

    /** Returns the progress in one line. */
    public static String progress(final Operation operation)
    {
        return operation + "  " + operation.state() + (operation.number("total") == 0 ? "" : "  " + parts(operation)) +
            "  " + operation.text("phase");
    }

    /** Returns the state, and the reason if it was not done. */
    public static String result(final Operation operation)
    {
        final String code = operation.text("code");
        final String phase = operation.text("phase");
        return operation.state() + (code.isEmpty() ? "" : ", " + RefusalSentences.of(RefusalCode.valueOf(code))) +
            (phase.isEmpty() ? "" : ", " + phase);
    }

    /** Returns a sentence with the games that the masters have counted for an operation, if there are any. */
    public static Optional<String> games(final Operation operation)
    {
        final long ended = operation.number("gamesEnded");
        final long moved = operation.number("gamesMoved");
        final long finished = operation.number("gamesFinished");
        return ended + moved + finished <= 0 ? Optional.empty() : Optional.of("Games: " + ended + " ended by " +
            operation + ", " + moved + " moved, " + finished + " finished by themselves.");
    }

    /** Returns sentences about the processes that have restarted or stopped, unless that was the operation's aim. */
    public static List<String> restarts(final Operation ended)
    {
        final String aim = CHANGE_ONE_PROCESS.contains(ended.kind()) ? ended.text("target") : "";
        final List<String> sentences = new ArrayList<>();
        addNames(sentences, "Restarted during " + ended, ended.row().path("restarted"), aim);
        addNames(sentences, "No reply since " + ended, ended.row().path("down"), aim);
        return sentences;
    }

    private static void addNames(
        final List<String> sentences, final String heading, final JsonNode names, final String omitted)
    {
        final List<String> others =
            names.valueStream().map(JsonNode::asText).filter((it) -> !it.equals(omitted)).toList();
        if (!others.isEmpty())
        {
            sentences.add(heading + ": " + String.join(", ", others) + ".");
        }
    }

    /** Returns for example {@code 4 of 7}. */
    public static String parts(final Operation operation)
    {
        return operation.number("done") + " of " + operation.number("total");
    }

    public static String time(final long epochMs)
    {
        return epochMs == 0 ? "" : TIME.format(Instant.ofEpochMilli(epochMs));
    }

    /** Returns a text with escapes for its control characters. */
    public static String printable(final String text)
    {
        return UNPRINTABLE.matcher(text).replaceAll(
            (match) -> String.format(Locale.ROOT, "\\\\u%04x", match.group().codePointAt(0)));
    }

    /** Returns the reason for which a move was refused or has failed, with the node that was asked for. */
    public static String ofMove(final Operation move)
    {
        final RefusalCode code = RefusalCode.valueOf(move.text("code"));
        return move.text("target") + " cannot move" + move.text("parameters").replaceFirst("^.*?\\bto=", " to ") +
            ": " + RefusalSentences.of(code) + " (" + code + ")";
    }
}

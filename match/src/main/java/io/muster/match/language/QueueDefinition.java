package io.muster.match.language;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.match.json.JsonDocument;
import io.muster.match.json.JsonValue;
import io.muster.match.rule.MatchShape;
import io.muster.match.rule.RuleSet;
import io.muster.node.error.CodedException;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** A queue: a rule set, and the game that its matches play. */
public final class QueueDefinition
{
    /** Maximum length of {@link #json} without spaces. */
    public static final int BYTES_MAX = 32_000;
    private static final int PARAMETER_BYTES_MAX = 512;
    private static final int TIMEOUT_AFTER_LAST_STEP_MS = 60_000;

    public final RuleSet rules;
    /** The game type; empty for a bare rule set. */
    public final String game;
    public final byte[] parameters;
    public final int timeoutMs;
    /** The time in which all players must accept a match; 0 if they are not asked. */
    public final int acceptanceMs;
    public final boolean isBackfilled;
    /** True if the tickets of visitors are refused. */
    public final boolean requiresAccount;
    /** The seats of an instance; 0 for as many as the match has players. */
    public final int seats;
    /** The definition with its rule set in the FlexMatch language. */
    public final ObjectNode json;
    public final List<String> notes;

    /**
     * Reads a definition, or a bare rule set, PlayFab queue or Open Match profile. The reply of an API may surround it.
     *
     * @throws CodedException with the place of the first error.
     */
    public QueueDefinition(final JsonDocument document)
    {
        this(document, null);
    }

    /** @param name selects one of several rule sets in the document; null if there must be only one. */
    public QueueDefinition(final JsonDocument document, final String name)
    {
        final JsonValue root = RuleSetEnvelope.contentsOf(document.root());
        final boolean isBare = !RuleSetEnvelope.isQueue(root);
        final JsonValue queue = isBare ? root.derived("", JsonNodeFactory.instance.objectNode()) :
            root.allow("game parameters timeoutSeconds acceptanceSeconds backfill seats requireAccount ruleSet");
        final JsonValue ruleSet = translated(RuleSetEnvelope.open(isBare ? root : root.get("ruleSet"), name));
        json = queue.node().deepCopy();
        json.set("ruleSet", ruleSet.node());
        root.require(bytes().length <= BYTES_MAX, "a queue has at most " + BYTES_MAX + " bytes without spaces");
        final int givenTimeoutMs = queue.has("timeoutSeconds") ? queue.get("timeoutSeconds").secondsAsMs() :
            Integer.MAX_VALUE;
        queue.get("timeoutSeconds").require(givenTimeoutMs > 0, "must be above 0");
        rules = new RuleSetReader().read(ruleSet, givenTimeoutMs);
        timeoutMs = queue.has("timeoutSeconds") ? givenTimeoutMs :
            (int)rules.stageMs(rules.stages() - 1) + TIMEOUT_AFTER_LAST_STEP_MS;
        game = queue.get("game").text("");
        queue.get("game").require(game.matches("[a-z0-9-]{0,16}"), "a game type has up to 16 of a-z, 0-9 and -");
        parameters = queue.get("parameters").text("").getBytes(StandardCharsets.UTF_8);
        queue.get("parameters").require(parameters.length <= PARAMETER_BYTES_MAX, "has more than 512 bytes");
        acceptanceMs = queue.has("acceptanceSeconds") ? queue.get("acceptanceSeconds").secondsAsMs() : 0;
        isBackfilled = queue.get("backfill").flag();
        requiresAccount = queue.get("requireAccount").flag();
        seats = queue.get("seats").integer(isBackfilled ? rules.playersMax() : 0, rules.playersMax(),
            MatchShape.PLAYERS_MAX);
        if (!isBare && !isBackfilled && ruleSet.get("algorithm").has("backfillPriority"))
        {
            ruleSet.get("algorithm").get("backfillPriority").note("not used, since the queue has no backfill");
        }
        notes = document.notes();
    }

    private static JsonValue translated(final JsonValue source)
    {
        final JsonNode result = PlayFabImport.reads(source) ? new PlayFabImport(source).translate() :
            OpenMatchImport.reads(source) ? new OpenMatchImport(source).translate(source) : null;
        return result == null ? source : source.derived("translation", result);
    }

    /** Returns the reason why a game with a range of seats cannot start every match of this queue, or null. */
    public String problemOfSeats(final int seatsMin, final int seatsMax)
    {
        final int most = Math.max(seats, rules.playersMax());
        final int fewest = Math.max(seats, IntStream.range(0, rules.stages())
            .filter((stage) -> rules.stageMs(stage) < timeoutMs).map(rules.shape::playersMin).min().orElseThrow());
        if (most > seatsMax)
        {
            return game + " has at most " + seatsMax + " seats, but a match of this queue can need " + most;
        }
        return fewest >= seatsMin ? null : game + " has at least " + seatsMin + " seats, but a match of this queue" +
            " can have only " + fewest + "; raise minPlayers, or set the seats of the queue";
    }

    /** Returns {@link #json} in UTF-8, as the master stores it. */
    public byte[] bytes()
    {
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }
}

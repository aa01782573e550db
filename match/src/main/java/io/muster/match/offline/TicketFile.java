package io.muster.match.offline;

import io.muster.codecs.match.PlayerAttributes;
import io.muster.match.json.JsonDocument;
import io.muster.match.json.JsonReader;
import io.muster.match.json.JsonValue;
import io.muster.match.json.Notes;
import io.muster.match.offline.RecordedTicket.RecordedPlayer;
import io.muster.match.rating.Rating;
import io.muster.match.rule.MatchShape;
import io.muster.match.rule.RuleSet;
import io.muster.node.error.CodedException;
import org.agrona.DirectBuffer;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a file of tickets. Besides its own form it reads the tickets of FlexMatch, PlayFab and Open Match, also inside
 * the replies and events of their APIs.
 */
public final class TicketFile
{
    /** The properties that have tickets, or further wrappers: of replies first, then of events and their carriers. */
    private static final List<String> WRAPPERS = List.of(("tickets TicketList MatchmakingTicket ticket data result" +
        " detail Records Sns Message Messages Body events").split(" "));
    private static final String WRAPPER_METADATA = " ResponseMetadata $metadata NextToken code status version id" +
        " detail-type source account time region resources type matchId gameSessionInfo estimatedWaitMillis reason" +
        " message ruleEvaluationMetrics acceptanceRequired acceptanceTimeout acceptance customEventData";
    private static final String TICKET = "id at cancelAt count TicketId ConfigurationName StartTime EndTime Status" +
        " ConfigurationArn StatusReason StatusMessage EstimatedWaitTime GameSessionConnectionInfo QueueName Created" +
        " GiveUpAfterSeconds MatchId CancellationReason CancellationReasonString ChangeNumber CustomTags createTime" +
        " expirationTime extensions persistentField assignment ";
    private static final List<String> PLAYER_LISTS = List.of("players", "Members", "Creator");
    private static final List<String> IDS = List.of("TicketId", "id", "PlayerId");
    private static final List<String> PLAYER_IDS = List.of("PlayerId", "id");
    private static final List<String> STARTS = List.of("StartTime", "Created", "createTime");
    private static final List<String> QUEUES = List.of("ConfigurationName", "QueueName");
    private static final List<String> UNUSED = List.of("extensions", "persistentField", "expirationTime");
    private static final List<String> RUNNING_GAME = List.of("GameSessionArn", "ServerDetails");
    /** A larger number of seconds would be after the year 5000, so it is one of milliseconds. */
    private static final double EPOCH_SECONDS_MAX = 1e11;
    private static final Pattern POWERSHELL_DATE = Pattern.compile("/Date\\((-?[0-9]{1,14})\\)/");

    private final TicketList tickets;
    private String queue = "";

    private TicketFile(final long heapBytes, final int valueBytes)
    {
        tickets = new TicketList(heapBytes, valueBytes);
    }

    /**
     * Reads a file ticket by ticket.
     *
     * @param heapBytes the memory for the tickets and their run with the rules.
     * @param progress receives the number of tickets so far.
     * @throws CodedException with the place of the first error, or of the first player that the memory does not hold.
     */
    public static List<RecordedTicket> read(final Path path, final RuleSet rules, final long heapBytes,
        final Notes notes, final IntConsumer progress)
    {
        final TicketFile file = new TicketFile(heapBytes, rules.reader.declaredBytes());
        JsonReader.stream(path, WRAPPERS, notes, (json) ->
        {
            file.add(json);
            progress.accept(file.tickets.size());
        });
        return file.tickets.finish();
    }

    /** @throws CodedException with the place of the first error. */
    public static List<RecordedTicket> read(final JsonDocument document)
    {
        final TicketFile file = new TicketFile(Runtime.getRuntime().maxMemory(), 0);
        file.add(document.root());
        return file.tickets.finish();
    }

    private void add(final JsonValue given)
    {
        final JsonValue json = given.unquoted();
        if (json.node().isArray())
        {
            json.list().forEach(this::add);
            return;
        }
        json.require(json.node().isObject(), "a ticket is a JSON object");
        final String wrapper = WRAPPERS.stream().filter(json::has).findFirst().orElse(null);
        if (SimulatorPlayers.reads(json))
        {
            SimulatorPlayers.draw(json, tickets);
        }
        else if (json.has("matchId") && json.has("teams"))
        {
            json.note("the matchmaker data of a game session has no parties, so each player is a ticket");
            json.get("teams").list().forEach((team) -> team.get("players").list().forEach(this::addTickets));
        }
        else if (json.has("MatchId") && json.has("Members") && !json.has("TicketId"))
        {
            json.note("a match of PlayFab has no parties, so each member is a ticket");
            json.get("Members").list().forEach(this::addTickets);
        }
        else if (wrapper != null && !json.firstOf(PLAYER_LISTS).isPresent())
        {
            // SNS, SQS and CloudWatch surround an event with many properties of their own.
            final boolean isCarrier = WRAPPERS.indexOf(wrapper) > WRAPPERS.indexOf("detail");
            add((isCarrier ? json : json.noteOthers(wrapper + WRAPPER_METADATA)).get(wrapper));
        }
        else if (json.firstOf(RUNNING_GAME).isPresent())
        {
            json.note("this backfill request is skipped, since a run has no running instances");
        }
        else
        {
            addTickets(json);
        }
    }

    private void addTickets(final JsonValue json)
    {
        final boolean isSolo = !json.firstOf(PLAYER_LISTS).isPresent();
        json.allowFields(isSolo ? TICKET + PlayerFields.NAMES : TICKET + "players Members Creator MembersToMatchWith");
        noteUnused(json);
        final JsonValue id = entityOf(json).firstOf(IDS);
        final String prefix = id.isPresent() && !id.id().isEmpty() ? id.id() : "t" + (tickets.size() + 1);
        final long createdMs = createdMsOf(json);
        final long cancelledMs = cancelledMsOf(json, createdMs);
        final DirectBuffer attributes = isSolo ? PlayerFields.encode(json) : null;
        final int count = json.get("count").integer(1, 1, TicketList.PLAYERS_MAX);
        for (int i = 1; i <= count; i++)
        {
            final String name = json.has("count") ? prefix + i : prefix;
            final String soloId = json.has("PlayerId") && count == 1 ? json.get("PlayerId").id() : name;
            tickets.add(new RecordedTicket(name, createdMs, cancelledMs,
                isSolo ? List.of(player(json, soloId, attributes)) : playersOf(json, name, count > 1)));
        }
    }

    private void noteUnused(final JsonValue ticket)
    {
        UNUSED.stream().filter(ticket::has).forEach((name) -> ticket.get(name).note("not used"));
        final String named = ticket.firstOf(QUEUES).text(queue);
        queue = queue.isEmpty() ? named : queue;
        if (!named.equals(queue))
        {
            ticket.firstOf(QUEUES).note("the tickets of all queues run in one pool with those of " + queue);
        }
    }

    private List<RecordedPlayer> playersOf(final JsonValue ticket, final String name, final boolean isRepeated)
    {
        final List<RecordedPlayer> players = new ArrayList<>();
        for (final JsonValue json : ticket.firstOf(PLAYER_LISTS).list())
        {
            final DirectBuffer attributes = PlayerFields.encode(json.allowFields(PlayerFields.NAMES));
            final JsonValue id = entityOf(json).firstOf(PLAYER_IDS);
            for (int i = 0; i < json.get("count").integer(1, 1, MatchShape.PLAYERS_MAX); i++)
            {
                final String playerId = id.isPresent() ? id.id() : name + "." + (players.size() + 1);
                json.require(!has(players, playerId) && !(isRepeated && id.isPresent()),
                    "the player " + playerId + " occurs twice");
                players.add(player(json, playerId, attributes));
                ticket.require(players.size() <= MatchShape.PLAYERS_MAX, "a ticket has at most 200 players");
            }
        }
        for (final JsonValue entity : ticket.get("MembersToMatchWith").list())
        {
            if (!has(players, entity.get("Id").id()))
            {
                entity.note("this member has not joined the ticket yet, so it has no attributes");
                players.add(player(entity, entity.get("Id").id(), new PlayerAttributes().encode()));
            }
        }
        ticket.require(!players.isEmpty(), "a ticket needs a player");
        return List.copyOf(players);
    }

    /** Returns the object that has the id of a player, which PlayFab keeps apart. */
    private static JsonValue entityOf(final JsonValue player)
    {
        return player.has("Entity") ? player.get("Entity") : player;
    }

    private static boolean has(final List<RecordedPlayer> players, final String playerId)
    {
        return players.stream().anyMatch((player) -> player.playerId().equals(playerId));
    }

    private RecordedPlayer player(final JsonValue json, final String playerId, final DirectBuffer attributes)
    {
        return tickets.player(json, playerId, attributes, json.get("rating").number(Rating.NEW_PLAYER.mean()));
    }

    private static long createdMsOf(final JsonValue ticket)
    {
        return ticket.has("at") ? ticket.get("at").secondsAsMs() :
            Stream.of(ticket.firstOf(STARTS), PlayerFields.searchFieldsOf(ticket).get("creationTime"))
            .filter(JsonValue::isPresent).mapToLong(TicketFile::epochMsOf).findFirst().orElse(0);
    }

    private static long cancelledMsOf(final JsonValue ticket, final long createdMs)
    {
        if (ticket.has("cancelAt"))
        {
            return ticket.get("cancelAt").secondsAsMs();
        }
        // The client for .NET writes a constant as an object.
        final JsonValue status = ticket.get("Status");
        if (ticket.has("EndTime") && ticket.firstOf(STARTS).isPresent() &&
            (status.has("Value") ? status.get("Value") : status).text("").equalsIgnoreCase("CANCELLED"))
        {
            return createdMs + Math.max(0, epochMsOf(ticket.get("EndTime")) - epochMsOf(ticket.firstOf(STARTS)));
        }
        return ticket.has("GiveUpAfterSeconds") ? createdMs + ticket.get("GiveUpAfterSeconds").secondsAsMs() :
            RecordedTicket.NEVER;
    }

    /** Reads a date of ISO 8601, which is in UTC unless it says otherwise, or a number since 1970. */
    private static long epochMsOf(final JsonValue date)
    {
        if (date.isNumeric() || date.has("seconds"))
        {
            final double number = (date.isNumeric() ? date : date.get("seconds")).node().asDouble();
            date.require(number >= 0 && number < EPOCH_SECONDS_MAX * 1_000, "must be a date");
            return Math.round(number < EPOCH_SECONDS_MAX ? number * 1_000 : number);
        }
        final Matcher windowsDate = POWERSHELL_DATE.matcher(date.text());
        if (windowsDate.matches())
        {
            return Math.max(0, Long.parseLong(windowsDate.group(1)));
        }
        try
        {
            final TemporalAccessor time = DateTimeFormatter.ISO_DATE_TIME
                .parseBest(date.text().replace(' ', 'T'), OffsetDateTime::from, LocalDateTime::from);
            return Math.max(0, OffsetDateTime.from(time instanceof LocalDateTime local ?
                local.atOffset(ZoneOffset.UTC) : time).toInstant().toEpochMilli());
        }
        catch (final DateTimeParseException | ArithmeticException ex)
        {
            throw date.error("must be a date such as 2025-01-31T18:00:00Z, or seconds since 1970");
        }
    }
}

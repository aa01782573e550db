package io.muster.failover.simulation.match;

import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.client.ticket.TicketSession;
import io.muster.codecs.Keyword;
import io.muster.codecs.MatchFoundDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketEndedDecoder;
import io.muster.codecs.TicketRestoredDecoder;
import io.muster.codecs.TicketState;
import io.muster.codecs.TicketStatusDecoder;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.seat.PartyLimits;
import io.muster.failover.simulation.party.MemberTickets;
import io.muster.failover.simulation.party.PartyFacet;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.agrona.DirectBuffer;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import static io.muster.failover.simulation.runtime.InvariantViolation.check;

/** The tickets of a simulated player, on the SDK's protocol. Checks that each has one outcome and keeps its age. */
final class TicketFacet implements PlayerFacet, MemberTickets, TicketSession.TicketChannel, TicketListener
{
    final SimulatedPlayer player;
    final String name;
    TicketSession ticket = new TicketSession(this);
    int skill;
    TicketRequest request;
    long matchId;
    int team;
    int seats;
    long statusMs;
    int waitedMs;
    TicketState state;
    int expectedWaitMs;
    /** The code of the last status REFUSED, of any ticket. */
    RefusalCode refusal;
    RefusalCode outcome;
    /** The match as the SDK has reported it. */
    FoundMatch found;
    String detail;
    /** Returns its answer to a proposal; null for none. */
    Supplier<Boolean> answer = () -> true;
    private final MessageHeaderDecoder received = new MessageHeaderDecoder();
    private final Set<Long> accepted = new HashSet<>();
    private final Set<List<Long>> partyTicketsSeen = new HashSet<>();
    private final Set<List<Long>> partyTicketsEnded = new HashSet<>();
    private final MatchFeature match;
    private final SimulatedWorld world;
    private long lastOwnTicketId;
    private long createdMs;
    private long proposedMatchId;
    private long matchedAfterMs;
    private boolean hasLostTicket;
    private boolean wasMatched;

    record FoundMatch(long matchId, String queue, int team, String region)
    {
    }

    TicketFacet(final MatchFeature match, final SimulatedPlayer player)
    {
        this.match = match;
        this.player = player;
        world = match.world;
        name = "player " + player.index();
    }

    @Override
    public void act(final SeededRandom random)
    {
        if (!match.hasQueues)
        {
            return;
        }
        if (random.perMille(4))
        {
            match.operate(random);
        }
        else if (isIdle())
        {
            submitAny(random);
        }
        else if (random.perMille(100))
        {
            player.disconnect();
        }
        else if (instanceId() != 0 && random.perMille(300))
        {
            player.leave();
        }
        else if (random.perMille(150))
        {
            ticket.cancel();
        }
    }

    private void submitAny(final SeededRandom random)
    {
        final TicketFacet friend = match.players.get(player.index() ^ 1);
        final PlayerAttributes attributes = new PlayerAttributes().number("skill", skill);
        if (friend.isIdle() && friend.skill == skill && random.perMille(200))
        {
            final List<Long> party = List.of(userId(), friend.userId());
            submit(List.of("teams"), party, attributes);
            friend.submit(List.of("teams"), party, attributes);
        }
        else
        {
            submit(List.of(anyQueue(random), anyQueue(random)), List.of(), attributes);
        }
    }

    private static String anyQueue(final SeededRandom random)
    {
        return MatchFeature.QUEUES.get(random.below(MatchFeature.QUEUES.size()));
    }

    TicketFacet submit(final String queue)
    {
        return submit(List.of(queue), List.of(), new PlayerAttributes().number("skill", skill));
    }

    TicketFacet submit(final List<String> queues, final List<Long> party, final PlayerAttributes attributes)
    {
        lastOwnTicketId = request == null ? 1 : lastOwnTicketId + 1;
        begin(new TicketRequest(lastOwnTicketId, queues, party, attributes));
        ticket.submit(request, this);
        return this;
    }

    /** The checks of a roster compare single players, so the members of a party must have the same skill. */
    @Override
    public boolean submitForParty(final TicketRequest part)
    {
        final boolean areAlike = part.party().stream().allMatch((userId) ->
            match.players.stream().anyMatch((other) -> other.userId() == userId && other.skill == skill));
        if (areAlike)
        {
            final PlayerAttributes attributes = new PlayerAttributes().number("skill", skill);
            final TicketRequest own = new TicketRequest(part.id(), part.queues(), part.party(), attributes);
            if (!ticket.isOpen())
            {
                begin(own);
            }
            ticket.submitForParty(own, this);
        }
        return areAlike;
    }

    private void begin(final TicketRequest newRequest)
    {
        request = newRequest;
        createdMs = 0;
        wasMatched = false;
        state = null;
        outcome = null;
        match.game.skills.put(userId(), skill);
    }

    /** Loses the connection and all that the SDK knows about the ticket, as a restart of the client does. */
    void restart()
    {
        player.disconnect();
        hasLostTicket = ticket.isOpen();
        ticket = new TicketSession(this);
        state = null;
    }

    boolean isIdle()
    {
        return player.mayQueue() && !ticket.isOpen();
    }

    long userId()
    {
        return player.userId();
    }

    long instanceId()
    {
        return player.instanceId();
    }

    @Override
    public void poll()
    {
        ticket.poll(nowNs());
    }

    @Override
    public boolean isWaiting()
    {
        return ticket.isOpen();
    }

    @Override
    public void onWelcome(final long eventSeq)
    {
        ticket.onWelcome(eventSeq);
    }

    @Override
    public void onSeatGranted(final long eventSeq, final boolean isRequested)
    {
        if (!isRequested)
        {
            checkOpen(true);
            seats++;
            world.counters().matchedSeat();
        }
        if (!player.keepsTicket())
        {
            ticket.onSeatGranted(eventSeq);
        }
    }

    @Override
    public void onResync()
    {
        ticket.onResync();
    }

    @Override
    public void onUserRemoved()
    {
        ticket.end(RefusalCode.LOGGED_OUT);
    }

    @Override
    public void onFrame(final int templateId, final DirectBuffer frame)
    {
        switch (templateId)
        {
            case TicketStatusDecoder.TEMPLATE_ID ->
                on(new TicketStatusDecoder().wrapAndApplyHeader(frame, 0, received));
            case TicketRestoredDecoder.TEMPLATE_ID ->
                on(new TicketRestoredDecoder().wrapAndApplyHeader(frame, 0, received));
            case MatchFoundDecoder.TEMPLATE_ID -> on(new MatchFoundDecoder().wrapAndApplyHeader(frame, 0, received));
            case TicketEndedDecoder.TEMPLATE_ID -> on(new TicketEndedDecoder().wrapAndApplyHeader(frame, 0, received));
            default ->
            {
                // The frame is not about tickets.
            }
        }
    }

    private void on(final TicketStatusDecoder message)
    {
        refusal = message.state() == TicketState.REFUSED ? message.code() : refusal;
        if (message.ticketId() == request.id() && message.state() != TicketState.REFUSED)
        {
            check(createdMs == 0 || createdMs == message.createdMs(), "AgeKept",
                name + " has lost the age of its ticket");
            createdMs = message.createdMs();
            proposedMatchId = message.matchId();
        }
        ticket.on(message);
    }

    private void on(final TicketRestoredDecoder message)
    {
        check(ticket.isOpen() || hasLostTicket, "CancelledStaysCancelled", name + " gets back a ticket that has ended");
        hasLostTicket = false;
        ticket.on(message);
    }

    private void on(final MatchFoundDecoder message)
    {
        if (player.onEvent(message.eventSeq(), 0))
        {
            final String queue = Keyword.text(message.queue());
            check(instanceId() == 0 || player.keepsTicket(), "UserInOneMatch",
                name + " has a seat and gets another match");
            checkOpen(request.queues().contains(queue));
            check(!queue.equals("asked") || accepted.contains(message.matchId()), "RosterFitsRules",
                name + " is in a match that it has not accepted");
            matchId = message.matchId();
            wasMatched = true;
            team = message.team();
            matchedAfterMs = createdMs == 0 ? Long.MAX_VALUE : match.latestLogTimeMs() - createdMs;
            checkAges();
            ticket.on(message);
        }
    }

    /** The wider limit applies only when all players have waited for it. */
    private void checkAges()
    {
        for (final TicketFacet other : match.players)
        {
            check(other.matchId != matchId ||
                Math.abs(other.skill - skill) <= MatchFeature.FIRST_SKILL_SPREAD ||
                Math.min(matchedAfterMs, other.matchedAfterMs) >= MatchFeature.LAST_STEP_MS, "RosterFitsRules",
                name + " meets " + other.name + " before the limit has relaxed");
        }
    }

    @Override
    public void onMatchFound(final long foundMatchId, final String queue, final int foundTeam, final String region)
    {
        found = new FoundMatch(foundMatchId, queue, foundTeam, region);
    }

    private void checkOpen(final boolean isSameTicket)
    {
        check(ticket.isOpen() && isSameTicket, outcome == null ? "PlacedOnce" : "CancelledStaysCancelled",
            name + " is matched for a ticket that has ended");
        if (request.id() >= PartyLimits.TICKET_ID_MIN)
        {
            check(!partyTicketsEnded.contains(keyOfParty(request.id())), "PlacedOnce",
                name + " is matched for a ticket of its party that has ended");
        }
    }

    private void on(final TicketEndedDecoder message)
    {
        if (player.onEvent(message.eventSeq(), 0))
        {
            check(message.ticketId() >= PartyLimits.TICKET_ID_MIN ? mayEndForParty(message) :
                ticket.isOpen() && isOpenTicket(message), "PlacedOnce", name + " gets a second outcome, " +
                message.code() + " after " + outcome);
            ticket.on(message);
        }
    }

    /**
     * A party's ticket first cancels the own ticket of each member, and later has one outcome. Both reach also the
     * members that have submitted nothing.
     */
    private boolean mayEndForParty(final TicketEndedDecoder message)
    {
        final List<Long> key = keyOfParty(message.ticketId());
        final boolean isFirst = partyTicketsSeen.add(key);
        return isFirst && message.code() == RefusalCode.TICKET_CANCELLED || partyTicketsEnded.add(key);
    }

    /** Each party numbers its own tickets. */
    private List<Long> keyOfParty(final long ticketId)
    {
        return List.of(player.facet(PartyFacet.class).map(PartyFacet::lastPartyId).orElse(0L), ticketId);
    }

    /** The master does not know the id of a ticket that it has placed. */
    private boolean isOpenTicket(final TicketEndedDecoder message)
    {
        final boolean wasPlaced =
            message.code() == RefusalCode.SEAT_DECLINED || request.id() >= PartyLimits.TICKET_ID_MIN;
        return message.ticketId() == (wasPlaced ? 0 : request.id()) || message.ticketId() == 0 && wasMatched;
    }

    @Override
    public void onStatus(final TicketState newState, final int newWaitedMs, final int newExpectedWaitMs)
    {
        state = newState;
        waitedMs = newWaitedMs;
        expectedWaitMs = newExpectedWaitMs;
        statusMs = world.nowMs();
    }

    @Override
    public void onProposed(final int answerWithinMs)
    {
        Optional.ofNullable(answer.get()).ifPresent(this::reply);
    }

    void reply(final boolean accepts)
    {
        accepted.add(accepts ? proposedMatchId : 0);
        ticket.answer(accepts);
    }

    @Override
    public void onEnded(final RefusalCode code, final String newDetail)
    {
        outcome = code;
        detail = newDetail;
    }

    @Override
    public long eventSeq()
    {
        return player.eventSeq();
    }

    @Override
    public long nowNs()
    {
        return world.schedule().nowNs();
    }

    @Override
    public void send(final DirectBuffer message, final int length)
    {
        player.send(message, length);
    }
}

package io.muster.failover.simulation.match;

import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.client.ticket.TicketSession;
import io.muster.codecs.EventAckEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaveEncoder;
import io.muster.codecs.LoginEncoder;
import io.muster.codecs.MatchFoundDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.TicketEndedDecoder;
import io.muster.codecs.TicketState;
import io.muster.codecs.TicketStatusDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.match.TextHash;
import io.muster.failover.simulation.node.ConnectionListener;
import io.muster.failover.simulation.node.SimulatedConnection;
import io.muster.session.ring.InboundRing;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A player with the SDK's ticket protocol on a simulated connection. It checks that each ticket has one outcome and
 * keeps its age.
 */
final class QueuedPlayer implements ConnectionListener, TicketSession.TicketChannel, TicketListener
{
    static final String NAME = "player-";

    final TicketSession ticket = new TicketSession(this);
    final int skill;
    final String name;
    TicketRequest request;
    long userId;
    long instanceId;
    long matchId;
    int team;
    int seats;
    long submittedMs;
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
    boolean isAway;
    /** Returns its answer to a proposal; null for none. */
    Supplier<Boolean> answer = () -> true;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder received = new MessageHeaderDecoder();
    private final Set<Long> accepted = new HashSet<>();
    private final MatchWorld world;
    private SimulatedConnection connection;
    private boolean isWelcome;
    private long eventSeq;
    private long requestSeq;
    private long createdMs;
    private long proposedMatchId;
    private long matchedAfterMs;

    record FoundMatch(long matchId, String queue, int team, String region)
    {
    }

    QueuedPlayer(final MatchWorld world, final int number, final int skill)
    {
        this.world = world;
        this.skill = skill;
        name = NAME + number;
    }

    void poll()
    {
        if (connection == null && !isAway)
        {
            connection = world.sessionNodes.get(world.random.below(world.sessionNodes.size())).connect(this);
            if (connection != null)
            {
                write(buffer,
                    new LoginEncoder().wrapAndApplyHeader(buffer, 0, header).clientId(1).name(name).limit());
            }
        }
        ticket.poll(nowNs());
        world.schedule.schedule(100 * MatchWorld.MS, this::poll);
    }

    QueuedPlayer submit(final String queue)
    {
        return submit(List.of(queue), List.of(), new PlayerAttributes().number("skill", skill));
    }

    QueuedPlayer submit(final List<String> queues, final List<Long> party, final PlayerAttributes attributes)
    {
        request = new TicketRequest(request == null ? 1 : request.id() + 1, queues, party, attributes);
        createdMs = 0;
        state = null;
        outcome = null;
        submittedMs = world.nowMs();
        ticket.submit(request, this);
        return this;
    }

    boolean isIdle()
    {
        return isWelcome && !ticket.isOpen() && instanceId == 0;
    }

    void leave()
    {
        send(buffer, new LeaveEncoder().wrapAndApplyHeader(buffer, 0, header).requestSeq(++requestSeq)
            .instanceId(instanceId).limit());
    }

    void disconnect()
    {
        if (connection != null)
        {
            connection.close();
            onLost(RefusalCode.NONE);
        }
    }

    @Override
    public void onLost(final RefusalCode code)
    {
        connection = null;
        isWelcome = false;
    }

    @Override
    public void onFrame(final DirectBuffer frame)
    {
        world.digest = TextHash.mix(world.digest + nowNs()) + TextHash.of(frame);
        switch (FrameSchema.templateId(frame, 0))
        {
            case WelcomeDecoder.TEMPLATE_ID -> on(new WelcomeDecoder().wrapAndApplyHeader(frame, 0, received));
            case TicketStatusDecoder.TEMPLATE_ID ->
                on(new TicketStatusDecoder().wrapAndApplyHeader(frame, 0, received));
            case MatchFoundDecoder.TEMPLATE_ID -> on(new MatchFoundDecoder().wrapAndApplyHeader(frame, 0, received));
            case TicketEndedDecoder.TEMPLATE_ID -> on(new TicketEndedDecoder().wrapAndApplyHeader(frame, 0, received));
            case SeatGrantedDecoder.TEMPLATE_ID -> on(new SeatGrantedDecoder().wrapAndApplyHeader(frame, 0, received));
            case SeatClosedDecoder.TEMPLATE_ID -> on(new SeatClosedDecoder().wrapAndApplyHeader(frame, 0, received));
            case RefusedDecoder.TEMPLATE_ID -> on(new RefusedDecoder().wrapAndApplyHeader(frame, 0, received));
            default ->
            {
                // This player does not play.
            }
        }
    }

    private void on(final WelcomeDecoder message)
    {
        isWelcome = true;
        userId = message.userId();
        ticket.onWelcome(message.eventSeq());
    }

    private void on(final RefusedDecoder message)
    {
        if (!isNew(message.eventSeq()) && !isWelcome)
        {
            disconnect();
        }
    }

    private void on(final TicketStatusDecoder message)
    {
        refusal = message.state() == TicketState.REFUSED ? message.code() : refusal;
        if (message.ticketId() == request.id() && message.state() != TicketState.REFUSED)
        {
            MatchWorld.check(createdMs == 0 || createdMs == message.createdMs(), "AgeKept",
                name + " has lost the age of its ticket");
            createdMs = message.createdMs();
            proposedMatchId = message.matchId();
        }
        ticket.on(message);
    }

    private void on(final MatchFoundDecoder message)
    {
        if (isNew(message.eventSeq()))
        {
            final String queue = Keyword.text(message.queue());
            MatchWorld.check(instanceId == 0, "UserInOneMatch", name + " has a seat and gets another match");
            checkOpen(request.queues().contains(queue));
            MatchWorld.check(!queue.equals("asked") || accepted.contains(message.matchId()), "RosterFitsRules",
                name + " is in a match that it has not accepted");
            matchId = message.matchId();
            team = message.team();
            matchedAfterMs = createdMs == 0 ? Long.MAX_VALUE : world.latestLogTimeMs() - createdMs;
            checkAges();
            ticket.on(message);
        }
    }

    /** The wider limit applies only when all players have waited for it. */
    private void checkAges()
    {
        for (final QueuedPlayer other : world.players)
        {
            MatchWorld.check(other.matchId != matchId ||
                Math.abs(other.skill - skill) <= MatchWorld.FIRST_SKILL_SPREAD ||
                Math.min(matchedAfterMs, other.matchedAfterMs) >= MatchWorld.LAST_STEP_MS, "RosterFitsRules",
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
        MatchWorld.check(ticket.isOpen() && isSameTicket, outcome == null ? "PlacedOnce" : "CancelledStaysCancelled",
            name + " is matched for a ticket that has ended");
    }

    private void on(final TicketEndedDecoder message)
    {
        if (isNew(message.eventSeq()))
        {
            final boolean isSame =
                message.ticketId() == (message.code() == RefusalCode.SEAT_DECLINED ? 0 : request.id());
            MatchWorld.check(ticket.isOpen() && isSame, "PlacedOnce",
                name + " gets a second outcome");
            ticket.on(message);
        }
    }

    private void on(final SeatGrantedDecoder message)
    {
        if (isNew(message.eventSeq()))
        {
            checkOpen(true);
            ticket.onSeatGranted(message.eventSeq());
            instanceId = message.instanceId();
            seats++;
        }
    }

    private void on(final SeatClosedDecoder message)
    {
        instanceId = isNew(message.eventSeq()) ? 0 : instanceId;
    }

    private boolean isNew(final long seq)
    {
        if (seq <= eventSeq)
        {
            return false;
        }
        eventSeq = seq;
        send(buffer, new EventAckEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(seq).limit());
        return true;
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
        return eventSeq;
    }

    @Override
    public long nowNs()
    {
        return world.schedule.nowNs();
    }

    @Override
    public void send(final DirectBuffer message, final int length)
    {
        if (isWelcome)
        {
            write(message, length);
        }
    }

    private void write(final DirectBuffer message, final int length)
    {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[InboundRing.FRAME_OFFSET + length]);
        frame.putBytes(InboundRing.FRAME_OFFSET, message, 0, length);
        connection.send(frame, length);
    }
}

package io.muster.match;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OfferTicketEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketState;
import io.muster.codecs.TicketUpdateDecoder;
import io.muster.codecs.WithdrawTicketEncoder;
import io.muster.codecs.fuzz.FrameMutator;
import io.muster.codecs.match.PlayerAttributes;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Mutated packets of a session node never throw, neither when they arrive nor in a later pass over the queue. */
@Tag("simulation")
class MatchAgentFuzzTest extends TestBackend
{
    private static final int AGENTS = Boolean.getBoolean("broad") ? 100 : 20;
    private static final int PACKETS = 2_000;
    private static final int USERS = 12;
    private static final byte[] DEFINITION = """
        {"game": "arena", "acceptanceSeconds": 1, "ruleSet": {"ruleLanguageVersion": "1.0",
         "playerAttributes": [{"name": "skill", "type": "number"}, {"name": "maps", "type": "string_list"}],
         "teams": [{"name": "team", "quantity": 2, "minPlayers": 2, "maxPlayers": 2}],
         "rules": [{"name": "close", "type": "batchDistance", "batchAttribute": "skill", "maxDistance": 5},
                   {"name": "fast", "type": "latency", "maxLatency": 50}]}}
        """.getBytes(StandardCharsets.UTF_8);

    private final FrameMutator mutator = new FrameMutator();
    private final SplittableRandom random = mutator.random();
    private long proposedMatchId;
    private int proposals;
    private int malformed;

    @Test
    void shouldSurviveAnyPacket()
    {
        for (int i = 0; i < AGENTS; i++)
        {
            final MatchAgent agent = agentWithQueue(DEFINITION);
            for (int packet = 0; packet < PACKETS; packet++)
            {
                nowMs += 10;
                assertDoesNotThrow(agent::doWork, mutator::toString);
            }
            agent.queues.get(QUEUE).dropOrphans(SESSION_ID);
            assertEquals(0, agent.host.members, mutator::toString);
        }

        assertTrue(proposals > AGENTS, proposals + " proposals, " + mutator);
        assertTrue(malformed > AGENTS * PACKETS / 10, malformed + " malformed packets, " + mutator);
    }

    /** Delivers one mutated packet in each duty cycle. */
    @Override
    public int poll(final long nowNs, final FragmentHandler packets)
    {
        final long userId = random.nextInt(USERS) + 1;
        final int length = random.nextInt(8) == 0 ? encodeWithdrawal(userId) : encodeOffer(userId);
        final DirectBuffer packet = mutator.mutate(buffer, length);
        malformed += FRAMES.isWhole(packet, 0, packet.capacity()) ? 0 : 1;
        packets.onFragment(packet, 0, packet.capacity(), null);
        return 1;
    }

    @Override
    public boolean sendCommand(final DirectBuffer command, final int offset, final int length)
    {
        assertTrue(FRAMES.isWhole(command, offset, length));
        return true;
    }

    @Override
    public void sendPacket(final int nodeId, final DirectBuffer packet, final int length)
    {
        assertTrue(FRAMES.isWhole(packet, 0, length));
        final TicketUpdateDecoder update =
            new TicketUpdateDecoder().wrapAndApplyHeader(packet, 0, new MessageHeaderDecoder());
        if (update.state() == TicketState.PROPOSED)
        {
            proposedMatchId = update.matchId();
            proposals++;
        }
    }

    /** Users 1 and 2 are a party, which sometimes names the invalid user 0. A ticket is replaced after two seconds. */
    private int encodeOffer(final long userId)
    {
        final OfferTicketEncoder offer = new OfferTicketEncoder().wrapAndApplyHeader(buffer, 0, header)
            .userId(userId).eventSeq(nowMs / 2_000).queue(QUEUE).createdMs(nowMs / 2_000 * 2_000).ratingKey(userId)
            .lastMatchId(0).acceptedMatchId(proposedMatchId).nodeId(SESSION_ID).queueVersion(1)
            .accountId(0).isRouted(BooleanType.TRUE).isGuest(BooleanType.FALSE);
        final OfferTicketEncoder.PartyEncoder party = offer.partyCount(userId <= 2 ? 2 : 0);
        if (userId <= 2)
        {
            party.next().userId(random.nextInt(10) == 0 ? 0 : 1).next().userId(2);
        }
        final DirectBuffer attributes = new PlayerAttributes().number("skill", userId)
            .strings("maps", List.of("dune")).latency("eu", 20).block("99").encode();
        return offer.putAttributes(attributes, 0, attributes.capacity()).putBlocked(attributes, 0, 0).limit();
    }

    private int encodeWithdrawal(final long userId)
    {
        return new WithdrawTicketEncoder().wrapAndApplyHeader(buffer, 0, header).userId(userId).eventSeq(nowMs / 2_000)
            .queue(QUEUE).nodeId(SESSION_ID).code(RefusalCode.TICKET_CANCELLED).limit();
    }
}

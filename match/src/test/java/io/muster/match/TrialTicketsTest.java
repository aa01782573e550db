package io.muster.match;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.codecs.BooleanType;
import io.muster.codecs.MatchCommandAppliedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OfferTicketEncoder;
import io.muster.codecs.PlaceMatchDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.PlayerAttributes;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TrialTicketsTest extends TestBackend
{
    private final Queue<Long> arrivals = new ArrayDeque<>();
    private final List<Set<Long>> matches = new ArrayList<>();
    private final MatchAgent agent = agentWithQueue("""
        {"game": "arena", "ruleSet": {"ruleLanguageVersion": "1.0",
          "teams": [{"name": "team", "quantity": 2, "minPlayers": 1, "maxPlayers": 1}]}}
        """.getBytes(StandardCharsets.UTF_8));
    private long matchId;

    @Test
    void shouldKeepAnUnfitPlayerWaitingApartFromThePlayersOfItsRefusedMatch()
    {
        arrive(1L, 2L);
        final MatchCommandAppliedEncoder reply = new MatchCommandAppliedEncoder()
            .wrapAndApplyHeader(buffer, 0, header).commandId(matchId).code(RefusalCode.CLIENT_OUTDATED);
        reply.refusedCount(1).next().userId(1);
        agent.onEvent(MatchCommandAppliedEncoder.TEMPLATE_ID, buffer, 0, reply.limit());

        arrive();
        assertEquals(List.of(Set.of(1L, 2L)), matches);
        arrive(3L, 4L);

        assertEquals(3, matches.size());
        assertTrue(matches.stream().skip(1).allMatch((it) -> it.contains(1L) != it.contains(2L)), matches::toString);
    }

    private void arrive(final Long... userIds)
    {
        arrivals.addAll(List.of(userIds));
        for (int i = 0; i < 200; i++, nowMs += 10)
        {
            agent.doWork();
        }
    }

    @Override
    public int poll(final long nowNs, final FragmentHandler packets)
    {
        if (arrivals.isEmpty())
        {
            return 0;
        }
        final OfferTicketEncoder offer = new OfferTicketEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, header).userId(arrivals.poll()).queue(QUEUE)
            .createdMs(nowMs).nodeId(SESSION_ID).queueVersion(1).isRouted(BooleanType.TRUE);
        offer.partyCount(0);
        final DirectBuffer attributes = new PlayerAttributes().encode();
        offer.putAttributes(attributes, 0, attributes.capacity()).putBlocked(attributes, 0, 0);
        packets.onFragment(offer.buffer(), 0, offer.limit(), null);
        return 1;
    }

    @Override
    public boolean sendCommand(final DirectBuffer command, final int offset, final int length)
    {
        final MessageHeaderDecoder head = new MessageHeaderDecoder().wrap(command, offset);
        if (head.templateId() == PlaceMatchDecoder.TEMPLATE_ID)
        {
            final PlaceMatchDecoder match = new PlaceMatchDecoder().wrapAndApplyHeader(command, offset, head);
            final Set<Long> userIds = new HashSet<>();
            for (final PlaceMatchDecoder.PlayersDecoder player : match.players())
            {
                userIds.add(player.userId());
                player.skipAttributes();
            }
            matchId = match.matchId();
            matches.add(userIds);
        }
        return true;
    }

    @Override
    public void sendPacket(final int nodeId, final DirectBuffer packet, final int length)
    {
    }
}

package io.muster.client;

import io.muster.client.wire.NodeList;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WelcomeDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Keeps a player in its nearest region. A login does not wait for the list of nodes, so it may reach any region. Its
 * Welcome is held back during the measurement, and the player then stays or resumes in the nearest region.
 */
final class RegionChoice
{
    /** A region that is nearer by no more than this is not worth a move. */
    private static final int NOISE_MS = 10;
    /** After so many failed attempts a region follows all others. */
    private static final int ATTEMPTS_MAX = 2;

    private final PlayerSession session;
    private final Client client;
    private final Regions regions;
    /** The failed attempts in each region since the last Welcome. */
    private final Map<String, Integer> failures = new HashMap<>(0);
    /** The first Welcome, and the frames behind it. */
    private final Queue<DirectBuffer> held = new ArrayDeque<>(0);
    private boolean isChosen;
    /** The user that a held Welcome has created, or 0. */
    private long newUserId;
    /** The sender of the list on the present connection, or 0. An address of the application has no id. */
    private int senderId;
    private int seenRounds;

    RegionChoice(final PlayerSession session, final Client client)
    {
        this.session = session;
        this.client = client;
        regions = client.regions();
    }

    /** Begins a login, and returns its node. */
    SessionNode first()
    {
        isChosen = false;
        failures.clear();
        return nearestOf(client.nodes().all());
    }

    /** Returns the node for the attempt after a failed one. */
    SessionNode next(final RefusalCode code)
    {
        final boolean isWhole = code == RefusalCode.REGION_CUT || regions.nodesOf(present()).size() == 1;
        failures.merge(present(), isWhole ? ATTEMPTS_MAX : 1, Integer::sum);
        final List<SessionNode> all = client.nodes().all();
        final List<SessionNode> others = all.stream().filter((it) -> !NodeList.isSame(it, session.node())).toList();
        return others.isEmpty() ? all.get(0) : nearestOf(others);
    }

    String present()
    {
        return regions.of(senderId != 0 || session.node() == null ? senderId : session.node().nodeId());
    }

    Map<String, Integer> latenciesMs()
    {
        return regions.latenciesMs(present(), session.roundTripNs());
    }

    /** A player that has pinned a region is matched only there. */
    Map<String, Integer> ticketLatenciesMs()
    {
        final Map<String, Integer> all = latenciesMs();
        if (regions.isPinned(present()))
        {
            all.keySet().retainAll(List.of(present()));
        }
        return all;
    }

    void onList(final int senderNodeId)
    {
        senderId = senderNodeId;
    }

    void onConnectionEnded()
    {
        senderId = 0;
        held.clear();
    }

    /** Returns true if the frame waits for the choice. A player with a seat plays at once, and moves later. */
    boolean holds(final int templateId, final DirectBuffer frame)
    {
        if (isChosen || held.isEmpty() && templateId != WelcomeDecoder.TEMPLATE_ID)
        {
            return false;
        }
        if (held.isEmpty())
        {
            final WelcomeDecoder welcome =
                new WelcomeDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
            isChosen = regions.isEmpty() || welcome.instanceId() != 0 || !session.takeKey(welcome);
            if (isChosen)
            {
                return false;
            }
            newUserId = welcome.resumedRaw() == 0 ? welcome.userId() : newUserId;
        }
        final byte[] copy = new byte[frame.capacity()];
        frame.getBytes(0, copy);
        held.add(new UnsafeBuffer(copy));
        poll();
        return true;
    }

    /** Returns true if the user of a Welcome is older than the present login of the application. */
    boolean onWelcome(final WelcomeDecoder welcome)
    {
        final boolean isResumed = welcome.resumedRaw() != 0 && welcome.userId() != newUserId;
        newUserId = 0;
        seenRounds = regions.endedRounds();
        failures.clear();
        return isResumed;
    }

    void poll()
    {
        if (!held.isEmpty() && !regions.isAwaited())
        {
            choose();
        }
        else if (seenRounds != regions.endedRounds())
        {
            seenRounds = regions.endedRounds();
            session.approach(nearerOrNull());
        }
    }

    private void choose()
    {
        isChosen = true;
        final SessionNode nearer = nearerOrNull();
        if (nearer != null)
        {
            session.resumeAt(nearer);
        }
        while (!held.isEmpty())
        {
            session.onFrame(held.remove());
        }
    }

    private SessionNode nearerOrNull()
    {
        final SessionNode nearest = nearestOf(client.nodes().all());
        final String region = regions.of(nearest.nodeId());
        return rank(region) + NOISE_MS < rank(present()) &&
            regions.distanceMs(region) < regions.distanceMs(present()) ? nearest : null;
    }

    private SessionNode nearestOf(final List<SessionNode> nodes)
    {
        final long least = nodes.stream().mapToLong((it) -> rank(regions.of(it.nodeId()))).min().orElseThrow();
        final List<SessionNode> nearest =
            nodes.stream().filter((it) -> rank(regions.of(it.nodeId())) == least).toList();
        return nearest.get(client.random().nextInt(nearest.size()));
    }

    private long rank(final String region)
    {
        return failures.getOrDefault(region, 0) / ATTEMPTS_MAX * 2L * Regions.UNKNOWN_MS + regions.distanceMs(region);
    }
}

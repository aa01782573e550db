package io.muster.master.witness;

import org.agrona.collections.Hashing;
import org.agrona.collections.Int2IntHashMap;

import java.util.Arrays;

/**
 * Compares the results of the replicas: the position up to which a majority has the same digest as this one.
 * <p>
 * A replica remembers each position that it has applied and receives some positions of the others. Where both are
 * known, the digests are compared. A digest covers the whole state, so equal digests prove equality up to that
 * position. The service's thread owns this class. Only the constructor allocates. There is no I/O, so a simulation can
 * run it.
 */
public final class Witness
{
    /**
     * Own positions that are remembered. After that the oldest is overwritten, and peers' digests for it are ignored.
     */
    static final int OWN_MAX = 1 << 16;

    private final PositionHistory own;
    private final PeerClaims[] peers;
    private final Int2IntHashMap peerIndexById = new Int2IntHashMap(8, Hashing.DEFAULT_LOAD_FACTOR, -1);
    private final boolean required;
    /** Of all replicas. A follower also applies what its leader has committed by mistake, so fewer prove nothing. */
    private final int majority;
    private long witnessed;
    private long disagreements;

    /**
     * @param peerIds  member ids of the other replicas.
     * @param required false: each applied position counts as witnessed. For tests and benchmarks only.
     */
    public Witness(final int[] peerIds, final boolean required)
    {
        this(peerIds, required, OWN_MAX);
    }

    /**
     * Creates a witness with less memory, for simulations.
     *
     * @param positionsMax remembered positions of this replica and of each peer; a power of two.
     */
    public Witness(final int[] peerIds, final boolean required, final int positionsMax)
    {
        this.required = required;
        majority = (peerIds.length + 1) / 2 + 1;
        own = new PositionHistory(positionsMax);
        peers = new PeerClaims[peerIds.length];
        for (int i = 0; i < peerIds.length; i++)
        {
            peers[i] = new PeerClaims(peerIds[i], positionsMax);
            peerIndexById.put(peerIds[i], i);
        }
    }

    /**
     * Records a position that this replica has applied. Positions rise.
     *
     * @throws DivergenceException if a majority agrees on another digest.
     */
    public void applied(final long position, final long digest)
    {
        own.add(position, digest);
        for (final PeerClaims peer : peers)
        {
            compare(peer);
        }
        if (!required)
        {
            witnessed = position;
        }
    }

    /**
     * Handles a position that another replica has applied. Unknown members and positions that do not rise are ignored:
     * a restarted replica repeats earlier positions.
     *
     * @throws DivergenceException if a majority agrees on another digest.
     */
    public void onPeerApplied(final int memberId, final long position, final long digest)
    {
        final int index = peerIndexById.get(memberId);
        if (index >= 0 && position > peers[index].claims.lastPosition())
        {
            peers[index].claims.add(position, digest);
            compare(peers[index]);
        }
    }

    /** Returns the highest position that a majority has applied with the result of this replica. */
    public long witnessed()
    {
        return witnessed;
    }

    /** True if every other replica has applied a position. */
    public boolean isAppliedByAll(final long position)
    {
        for (final PeerClaims peer : peers)
        {
            if (peer.claims.lastPosition() < position)
            {
                return false;
            }
        }
        return true;
    }

    /** True if another replica has applied a position. */
    public boolean isAppliedBy(final int memberId, final long position)
    {
        final int index = peerIndexById.get(memberId);
        return index >= 0 && peers[index].claims.lastPosition() >= position;
    }

    /** True if at least one other replica has applied a position. */
    public boolean isAppliedByAny(final long position)
    {
        for (final PeerClaims peer : peers)
        {
            if (peer.claims.lastPosition() >= position)
            {
                return true;
            }
        }
        return false;
    }

    /** Returns how often another replica had a different digest. */
    public long disagreements()
    {
        return disagreements;
    }

    private void compare(final PeerClaims peer)
    {
        peer.nextClaim = Math.max(peer.nextClaim, peer.claims.first());
        peer.nextOwn = Math.max(peer.nextOwn, own.first());
        while (peer.nextClaim < peer.claims.end() && peer.nextOwn < own.end())
        {
            final long claimed = peer.claims.position(peer.nextClaim);
            final long position = own.position(peer.nextOwn);
            if (position < claimed)
            {
                peer.nextOwn++;
            }
            else
            {
                compareAt(peer, claimed, peer.claims.digest(peer.nextClaim++), position);
            }
        }
    }

    private void compareAt(final PeerClaims peer, final long claimed, final long digest, final long position)
    {
        if (claimed == position)
        {
            if (digest == own.digest(peer.nextOwn))
            {
                onAgreement(peer, position);
            }
            else
            {
                onDisagreement(peer, position, digest);
            }
        }
        // A missing position between known ones means that the peer has applied a different log.
        else if (peer.nextOwn > own.first())
        {
            onDisagreement(peer, claimed, digest);
        }
    }

    private void onAgreement(final PeerClaims peer, final long position)
    {
        peer.agreed = position;
        for (final PeerClaims candidate : peers)
        {
            if (candidate.agreed > witnessed && replicasAgreeingAt(candidate.agreed) >= majority)
            {
                witnessed = candidate.agreed;
            }
        }
    }

    private int replicasAgreeingAt(final long position)
    {
        int replicas = 1;
        for (final PeerClaims peer : peers)
        {
            replicas += peer.agreed >= position ? 1 : 0;
        }
        return replicas;
    }

    private void onDisagreement(final PeerClaims peer, final long position, final long digest)
    {
        disagreements++;
        peer.different.add(position, digest);
        int contradicting = 1;
        for (final PeerClaims other : peers)
        {
            if (other != peer && other.different.contains(position, digest) && ++contradicting >= majority)
            {
                throw new DivergenceException(position, peer.memberId, other.memberId, digest, witnessed);
            }
        }
    }

    /** Another replica, and the state of the comparison with it. */
    private static final class PeerClaims
    {
        private static final int DIFFERENT_MAX = 1 << 8;

        private final int memberId;
        /** Positions ahead of this replica. When it is full, the oldest is overwritten. */
        private final PositionHistory claims;
        private final PositionHistory different = new PositionHistory(DIFFERENT_MAX);
        private long nextClaim;
        private long nextOwn;
        /** The last position with the digest of this replica. */
        private long agreed;

        private PeerClaims(final int memberId, final int claimsMax)
        {
            this.memberId = memberId;
            claims = new PositionHistory(claimsMax);
        }
    }

    /** A ring of the latest positions, which rise, and the digest at each. */
    private static final class PositionHistory
    {
        private final long[] positions;
        private final long[] digests;
        private final int mask;
        private long end;

        private PositionHistory(final int max)
        {
            positions = new long[max];
            digests = new long[max];
            mask = max - 1;
            Arrays.fill(positions, -1);
        }

        private void add(final long position, final long digest)
        {
            final int index = (int)end & mask;
            positions[index] = position;
            digests[index] = digest;
            end++;
        }

        private long first()
        {
            return Math.max(0, end - positions.length);
        }

        private long end()
        {
            return end;
        }

        private long position(final long number)
        {
            return positions[(int)number & mask];
        }

        private long digest(final long number)
        {
            return digests[(int)number & mask];
        }

        private long lastPosition()
        {
            return end == 0 ? -1 : position(end - 1);
        }

        private boolean contains(final long position, final long digest)
        {
            for (long number = end - 1; number >= first() && position(number) >= position; number--)
            {
                if (position(number) == position)
                {
                    return digest(number) == digest;
                }
            }
            return false;
        }
    }
}

package io.muster.node.link;

import io.muster.codecs.RefusalCode;
import org.agrona.DirectBuffer;

/** Receives the events of the link. Called on the agent's thread, in {@link MasterLink#poll}; may send commands. */
public interface LinkListener
{
    /**
     * This incarnation is registered, and commands may be sent.
     *
     * @param leaseMs time without a batch after which the master declares the node down.
     */
    void onRegistered(long leaseMs);

    /** Returns the incarnation whose games a game node has on its disk, or 0. Called for each registration. */
    default long savedIncarnation()
    {
        return 0;
    }

    /** The rules of the cluster: before each {@link #onRegistered}, and after each change. */
    default void onRules(final ClusterRules rules)
    {
    }

    /**
     * True if the node can process more events. Otherwise the link drops them, and the master sends them again later.
     * While many are unacknowledged, the master gives the node no new instances or players.
     */
    default boolean hasRoom()
    {
        return true;
    }

    /**
     * An event of the master. Events arrive in order and once in each incarnation. Those that concern only the link
     * ({@code NodeRegistered}, {@code CommandsApplied}, {@code CommandsWanted}, {@code NodeDown}) are left out.
     *
     * @param offset of the message header. The buffer is valid during the call only.
     */
    void onEvent(int templateId, DirectBuffer buffer, int offset, int length);

    /**
     * This incarnation has ended. The master has cleaned up its state, and its unapplied commands are lost. The link
     * registers the node again by itself.
     */
    void onDown(RefusalCode code);
}

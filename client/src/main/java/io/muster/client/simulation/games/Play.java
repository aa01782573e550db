package io.muster.client.simulation.games;

import io.muster.client.Output;
import io.muster.client.Player;

/**
 * The behaviour of a simulated player in one game.
 *
 * @deprecated Use {@link GameStrategy}, which describes the methods.
 */
@Deprecated
public interface Play
{
    String gameType();

    int createsOneIn();

    boolean isTicking();

    void begin(Player player, long nowNs);

    void onOutput(Player player, Output output, long nowNs);

    void poll(Player player, long nowNs);

    boolean isLonely();

    boolean isOver();

    String result();

    void conclude(long acked);

    long inputsLost();

    long inputsDuplicated();
}

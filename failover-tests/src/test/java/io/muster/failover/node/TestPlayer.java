package io.muster.failover.node;

import io.muster.client.Client;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.state.Identity;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.game.typed.wire.Mirror;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** A player of the Java client that records what it receives. */
public final class TestPlayer implements PlayerListener
{
    private final String name;
    private final Player player;
    private final Map<Integer, String> states = new HashMap<>();
    private boolean isWelcome;
    private int disconnections;
    private int fullRefusals;
    private int outputs;
    private String shown = "";
    private SeatReason closed;
    private RefusalCode refused;
    private RefusalCode requestRefused;
    private Mirror mirror;

    public TestPlayer(final Client client, final String name)
    {
        this.name = name;
        player = client.player(this);
        player.login(name);
    }

    /** Creates a player with an identity of an earlier start. */
    public TestPlayer(final Client client, final Identity identity)
    {
        name = identity.name();
        player = client.player(identity, this);
        player.login(name);
    }

    /** Creates a player whose login the caller chooses. */
    public TestPlayer(final Client client, final String name, final Consumer<Player> login)
    {
        this.name = name;
        player = client.player(this);
        login.accept(player);
    }

    public Player player()
    {
        return player;
    }

    /** Returns a mirror that gets all later states, for a typed game. */
    public Mirror mirrorStates()
    {
        mirror = new Mirror();
        return mirror;
    }

    public boolean isWelcome()
    {
        return isWelcome;
    }

    public boolean isSeated()
    {
        return player.instanceId() != 0;
    }

    /** Returns how often the connection was lost. */
    public int disconnections()
    {
        return disconnections;
    }

    /** Returns how often a full server has refused the player. */
    public int fullRefusals()
    {
        return fullRefusals;
    }

    /** Returns the number of outputs received. */
    public int outputs()
    {
        return outputs;
    }

    /** Returns the last output as text. */
    public String shown()
    {
        return shown;
    }

    /** Returns the latest state of a key as text, or an empty text. */
    public String state(final int key)
    {
        return states.getOrDefault(key, "");
    }

    /** Returns the reason for which the last seat was closed, or null. */
    public SeatReason closed()
    {
        return closed;
    }

    /** Returns the code with which the last search was refused, or null. */
    public RefusalCode refused()
    {
        return refused;
    }

    /** Returns the code of the last refused request, or null. */
    public RefusalCode requestRefused()
    {
        return requestRefused;
    }

    @Override
    public void onQueryRefused(
        final Player ignored, final long queryId, final RefusalCode code, final String sentence)
    {
        refused = code;
    }

    @Override
    public void onRequestRefused(final Player ignored, final long requestSeq, final Refusal cause)
    {
        requestRefused = cause.code();
    }

    @Override
    public void onWelcome(final Player ignored, final boolean resumed)
    {
        isWelcome = true;
    }

    @Override
    public void onDisconnected(
        final Player ignored, final RefusalCode code, final String sentence)
    {
        disconnections++;
    }

    @Override
    public void onServerFull(final Player ignored)
    {
        fullRefusals++;
    }

    @Override
    public void onSeatClosed(
        final Player ignored, final long requestSeq, final long instanceId, final SeatReason reason, final String text)
    {
        closed = reason;
    }

    @Override
    public void onOutput(final Player ignored, final Output output)
    {
        outputs++;
        shown = output.payload().getStringWithoutLengthUtf8(0, output.payload().capacity());
    }

    @Override
    public void onState(final Player ignored, final int key, final Output state)
    {
        states.put(key, state.payload().getStringWithoutLengthUtf8(0, state.payload().capacity()));
        if (mirror != null)
        {
            mirror.onState(key, state.payload());
        }
    }

    @Override
    public String toString()
    {
        return name + " " + player.state() + " in " + player.instanceId() + ", closed " + closed + ", refused " +
            requestRefused + ", " + disconnections + " disconnections, " + outputs + " outputs, " + states;
    }
}

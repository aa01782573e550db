package io.muster.bots.realm;

import io.muster.client.Client;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.PlayerState;
import io.muster.client.Refusal;
import io.muster.client.account.Credential;
import io.muster.codecs.SeatReason;
import io.muster.game.typed.wire.Mirror;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** A bot that walks to a random gate, and sometimes travels to the town. It checks its seat and its bag. */
final class Wanderer implements PlayerListener
{
    private static final byte[] HERO = "Ada".getBytes(StandardCharsets.US_ASCII);
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int STEPS_TO_GATE = 3;
    private static final int TRAVELS_ONE_IN = 30;

    /** A bot that stands in a gate for so many steps turns back. */
    private static final int PATIENCE = 4;

    private final Credential credential = Credential.device(Credential.newDeviceSecret());
    private final Wanderers run;
    private final Player player;
    private final Random random;
    private List<String> bag = List.of();
    private String area = "";
    private boolean wasWelcomed;
    private boolean hasSeat;
    private boolean hasArrived;
    private boolean isLoggingOut;
    private boolean isEntryDue;
    private Mirror mirror = new Mirror();
    private int direction;
    private int steps;
    private long stepNs;

    /** The time of the step into a gate, or 0. */
    private long gateNs;

    Wanderer(final Wanderers run, final Client client, final long seed)
    {
        this.run = run;
        random = new Random(seed);
        player = client.player(this);
        player.account().loginOrCreate(credential, "");
    }

    void step()
    {
        if (run.nowNs - stepNs < 0 && stepNs != 0)
        {
            return;
        }

        stepNs = run.nowNs + STEP_NS / 2 + random.nextLong(STEP_NS);
        if (isEntryDue)
        {
            isEntryDue = player.areas().enter("town", HERO) == 0;
        }
        else if (hasArrived && !area.equals("town") && random.nextInt(TRAVELS_ONE_IN) == 0)
        {
            player.areas().enter("town");
        }
        else if (hasArrived)
        {
            direction = ++steps % (2 * STEPS_TO_GATE + PATIENCE) != 0 ? direction : -direction;
            gateNs = steps == STEPS_TO_GATE ? run.nowNs : steps > STEPS_TO_GATE + PATIENCE ? 0 : gateNs;
            final DirectBuffer walk = mirror.input("walk", Map.of("step", direction), 0);
            player.input(walk, 0, walk.capacity());
        }
    }

    @Override
    public void onWelcome(final Player welcomed, final boolean resumed)
    {
        // The first Welcome resumes the user if an earlier one was lost.
        isEntryDue |= (!resumed || !wasWelcomed) && area.isEmpty();
        wasWelcomed = true;
    }

    @Override
    public void onRequestRefused(final Player refused, final long requestSeq, final Refusal cause)
    {
        isEntryDue = area.isEmpty();
    }

    @Override
    public void onSeatGranted(final Player seated, final long requestSeq)
    {
        run.check(!hasSeat, this + " has got a second seat");
        hasSeat = true;
        mirror = new Mirror();
    }

    @Override
    public void onSeatClosed(
        final Player unseated, final long requestSeq, final long instanceId, final SeatReason reason, final String text)
    {
        run.check(reason == SeatReason.TRANSFERRED || isLoggingOut, this + " has lost its seat: " + reason);
        hasSeat = false;
        hasArrived = false;
    }

    @Override
    public void onClosed(final Player closed, final Refusal cause)
    {
        run.check(isLoggingOut, this + " is logged out: " + cause.code());
    }

    @Override
    public void onOutput(final Player receiver, final Output output)
    {
        mirror.onEvent(output.payload());
        takeEvents();
    }

    @Override
    public void onState(final Player receiver, final int key, final Output state)
    {
        mirror.onState(key, state.payload());
        takeEvents();
    }

    private void takeEvents()
    {
        for (Mirror.Event event = mirror.nextEvent(); event != null; event = mirror.nextEvent())
        {
            final List<?> gems = (List<?>)event.fields().getOrDefault("bag", List.of());
            final List<String> texts = gems.stream().map(String::valueOf).toList();
            if (event.name().equals("PickedUp"))
            {
                bag = texts;
            }
            else if (event.name().equals("Arrived"))
            {
                onArrival((String)event.fields().get("area"), texts);
            }
        }
    }

    private void onArrival(final String newArea, final List<String> stored)
    {
        run.check(stored.equals(bag), this + " had the gems " + bag + ", and arrives with " + stored);
        if (newArea.equals(area))
        {
            run.returns++;
        }
        else if (!area.isEmpty())
        {
            run.transfers++;
            if (gateNs != 0)
            {
                run.durationsNs.addLong(run.nowNs - gateNs);
            }
        }

        bag = stored;
        area = newArea;
        hasArrived = true;
        direction = random.nextBoolean() ? -1 : 1;
        steps = 0;
        gateNs = 0;
    }

    boolean isConnected()
    {
        return player.state() == PlayerState.ATTACHED;
    }

    boolean isSeated()
    {
        return hasSeat && hasArrived;
    }

    List<String> bag()
    {
        return bag;
    }

    void logOut()
    {
        isLoggingOut = true;
        player.logout();
    }

    @Override
    public String toString()
    {
        return "user " + player.userId() + " in " + (area.isEmpty() ? "no area" : area);
    }
}

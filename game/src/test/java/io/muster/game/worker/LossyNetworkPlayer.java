package io.muster.game.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Plays over a simulated network that loses and duplicates packets, and interrupts connections. */
final class LossyNetworkPlayer
{
    static final int INPUTS = 60;

    private final long instanceId;
    private final long userId;
    private final Random random;
    private final List<String> failures = new ArrayList<>();
    private int attachment;
    private long sentInputSeq;
    private long ackedInputSeq;
    private long receivedOutputSeq;
    private int idleSteps;

    LossyNetworkPlayer(final long instanceId, final long userId, final Random random)
    {
        this.instanceId = instanceId;
        this.userId = userId;
        this.random = random;
    }

    void step(final WorkerFixture fixture)
    {
        if (attachment == 0 || random.nextInt(100) == 0)
        {
            attachment++;
            idleSteps = 0;
        }
        if (idleSteps++ % 30 == 0)
        {
            toWorker(() -> fixture.attach(3, instanceId, userId, attachment, receivedOutputSeq));
            sentInputSeq = ackedInputSeq;
        }
        if (sentInputSeq < INPUTS && sentInputSeq - ackedInputSeq < 8)
        {
            sentInputSeq++;
            final byte[] payload = ("e" + sentInputSeq).getBytes();
            toWorker(() -> fixture.input(instanceId, userId, sentInputSeq, receivedOutputSeq, payload));
        }
        else
        {
            toWorker(() -> fixture.ack(instanceId, userId, receivedOutputSeq));
        }
        fixture.packets().forEach((packet) -> toPlayer(() -> onPacket(packet)));
    }

    boolean isDone()
    {
        return receivedOutputSeq == INPUTS && ackedInputSeq == INPUTS;
    }

    List<String> failures()
    {
        return failures;
    }

    private void onPacket(final String packet)
    {
        final String[] words = packet.split("[ /]");
        if (words[1].equals("attached"))
        {
            ackedInputSeq = Math.max(ackedInputSeq, Long.parseLong(words[2]));
        }
        else if (words[1].equals("output"))
        {
            final long seq = Long.parseLong(words[2]);
            ackedInputSeq = Math.max(ackedInputSeq, Long.parseLong(words[3]));
            if (seq == receivedOutputSeq + 1)
            {
                receivedOutputSeq = seq;
                idleSteps = 1;
                if (!words[4].equals("e" + seq))
                {
                    failures.add(packet);
                }
            }
        }
        sentInputSeq = Math.max(sentInputSeq, ackedInputSeq);
    }

    private void toWorker(final Runnable packet)
    {
        lossy(packet);
    }

    private void toPlayer(final Runnable packet)
    {
        lossy(packet);
    }

    private void lossy(final Runnable packet)
    {
        final int chance = random.nextInt(10);
        if (chance >= 3)
        {
            packet.run();
        }
        if (chance >= 8)
        {
            packet.run();
        }
    }

    @Override
    public String toString()
    {
        return "received " + receivedOutputSeq + " acked " + ackedInputSeq + " sent " + sentInputSeq;
    }
}

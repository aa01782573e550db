package io.muster.game.host;

import io.muster.codecs.fuzz.FrameMutator;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests that corrupt packets affect only the player from whom they come. */
class PacketFuzzTest
{
    private static final long VICTIM = 7;
    private static final long BYSTANDER = 1L << 40;
    private static final int PACKETS = 100_000;

    @Test
    void shouldSurviveAnyPacket()
    {
        final long first = Long.getLong("seed", 1);
        for (long seed = first; seed < first + 5; seed++)
        {
            sendCorruptPackets(seed);
        }
    }

    private static void sendCorruptPackets(final long seed)
    {
        final FrameMutator mutator = new FrameMutator(seed);
        final HostFixture fixture = new HostFixture();
        fixture.seat(VICTIM, "parrot", 2, 11);
        fixture.seat(BYSTANDER, "parrot", 2, BYSTANDER);
        for (int i = 0; i < PACKETS; i++)
        {
            final DirectBuffer packet = mutator.mutate(fixture.messages.buffer, encode(fixture, mutator.random()));
            fixture.players.deliver(1, packet, 0, packet.capacity());
            if (i % 64 == 0)
            {
                fixture.advance(10);
                fixture.packets();
                restartVictim(fixture);
            }
        }

        fixture.packets();
        fixture.input(1, BYSTANDER, BYSTANDER, 1, "e still here");
        fixture.advance(100);
        assertTrue(fixture.packets().contains("1 output 1/1 e still here"), "seed " + seed);
        assertTrue(fixture.malformed() > PACKETS / 10, "seed " + seed);
    }

    /** Restarts the victim if a corrupt input ended the game, or unacknowledged outputs cost the seat. */
    private static void restartVictim(final HostFixture fixture)
    {
        fixture.master.sendEvent(fixture.master.messages.startInstance(VICTIM, "parrot", 2));
        fixture.master.sendEvent(fixture.master.messages.offerSeat(VICTIM, 11, 0, "victim"));
        fixture.work();
    }

    /** Encodes a valid packet of the victim, and returns its length. */
    private static int encode(final HostFixture fixture, final SplittableRandom random)
    {
        return switch (random.nextInt(4))
        {
            case 0 -> fixture.messages.attachSeat(1, VICTIM, 11, random.nextInt(3), random.nextInt(5));
            case 1 -> fixture.messages.detachSeat(VICTIM, 11, random.nextInt(3));
            case 2 -> fixture.messages.seatInput(VICTIM, 11, random.nextInt(20), random.nextInt(20), text(random));
            default -> fixture.messages.seatAck(VICTIM, 11, random.nextInt(20));
        };
    }

    /** Inputs at which the game does not throw. */
    private static byte[] text(final SplittableRandom random)
    {
        return List.of("e", "b", "n", "").get(random.nextInt(4)).getBytes();
    }
}

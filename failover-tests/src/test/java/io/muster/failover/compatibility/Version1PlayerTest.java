package io.muster.failover.compatibility;

import io.muster.codecs.SeatReason;
import io.muster.node.Await;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Players with schema version 1 play on a cluster of the present version. */
public abstract class Version1PlayerTest
{
    private static final int KEY_OFFSET = 63;
    private static final int LOGGED_OUT = 55;

    private final List<String> endpoints;

    /** @param endpoints of two session nodes. */
    protected Version1PlayerTest(final List<String> endpoints)
    {
        this.endpoints = endpoints;
    }

    @Test
    void shouldPlayWithFramesOfVersion1()
    {
        try (Version1Player ann = new Version1Player(endpoints.get(0));
            Version1Player bob = new Version1Player(endpoints.get(1)))
        {
            play(ann, bob, endpoints.get(0));
            ann.logout();
            next(ann, Version1Player.CLOSING);
        }
    }

    private void play(final Version1Player ann, final Version1Player bob, final String otherEndpoint)
    {
        ann.login(1, "ann");
        next(ann, Version1Player.WELCOME);
        ann.create(1, "connect-four");
        final long instanceId = next(ann, Version1Player.SEAT_GRANTED).getLong(16);
        final ConnectFourPlayer first = new ConnectFourPlayer(ann, instanceId, 0);

        bob.login(2, "bob");
        final byte[] key = keyOf(next(bob, Version1Player.WELCOME));
        bob.join(1, instanceId);
        final ByteBuffer granted = next(bob, Version1Player.SEAT_GRANTED);
        assertEquals(1, granted.getLong(0), "the request that this answers");
        final ConnectFourPlayer second = new ConnectFourPlayer(bob, instanceId, granted.get(40));
        playUntil(3, first, second);

        bob.close();
        try (Version1Player again = new Version1Player(otherEndpoint))
        {
            again.resume(granted.getLong(8), key);
            assertEquals(instanceId, next(again, Version1Player.WELCOME).getLong(32));
            assertEquals(second.inputs, next(again, Version1Player.ATTACHED).getLong(8), "inputs that the game has");
            second.player = again;
            playUntil(6, first, second);

            again.leave(2, instanceId);
            final ByteBuffer closed = next(again, Version1Player.SEAT_CLOSED);
            assertEquals(2, closed.getLong(0), "the request that this answers");
            assertEquals(SeatReason.LEFT.value(), closed.get(24));
            again.logout();
            assertEquals(LOGGED_OUT, next(again, Version1Player.CLOSING).getShort(0));
        }
    }

    private static void playUntil(final int discs, final ConnectFourPlayer first, final ConnectFourPlayer second)
    {
        Await.until(20, () -> discs + " discs, but " + first.discs + " and " + second.discs, () ->
        {
            first.poll(discs);
            second.poll(discs);
            return first.discs == discs && second.discs == discs;
        });
    }

    /** A player of Connect Four, who moves when it is its turn. */
    private static final class ConnectFourPlayer
    {
        private static final int BOARD = 32 + 2 + 8;
        private static final int PLAYING = 1;

        private final long instanceId;
        private final int seat;
        private Version1Player player;
        private long inputs;
        private long outputs;
        private int discs;
        private int movedAt = -1;
        private boolean isMyTurn;

        ConnectFourPlayer(final Version1Player player, final long instanceId, final int seat)
        {
            this.player = player;
            this.instanceId = instanceId;
            this.seat = seat;
        }

        void poll(final int discsMax)
        {
            final ByteBuffer output = player.poll(Version1Player.OUTPUT);
            if (output != null && output.getLong(8) == outputs + 1)
            {
                player.ackOutput(instanceId, ++outputs);
                discs = output.get(BOARD + 16);
                isMyTurn = output.get(BOARD + 17) == seat && output.get(BOARD + 18) == PLAYING;
            }
            if (isMyTurn && discs < discsMax && discs > movedAt)
            {
                movedAt = discs;
                player.drop(instanceId, ++inputs, outputs, discs);
            }
        }
    }

    private static byte[] keyOf(final ByteBuffer welcome)
    {
        final byte[] key = new byte[welcome.getShort(KEY_OFFSET)];
        assertTrue(key.length > 0);
        welcome.get(KEY_OFFSET + 2, key);
        return key;
    }

    private static ByteBuffer next(final Version1Player player, final int templateId)
    {
        final ByteBuffer[] message = new ByteBuffer[1];
        Await.until(20, () -> "message " + templateId, () ->
        {
            message[0] = player.poll(templateId);
            return message[0] != null;
        });
        return message[0];
    }
}

package io.muster.client.fake;

import java.util.ArrayList;
import java.util.List;

/** The state of a user in the fake master, and of its seat in the fake game node. */
public final class FakeUser
{
    /** As in Welcome. */
    public final long userId;

    /** Numbers of the applied requests. */
    public final List<Long> applied = new ArrayList<>();

    /** Numbers of the inputs that the game received, in order. */
    public final List<Long> inputsGiven = new ArrayList<>();

    /** The last applied request. A test may decrease it. */
    public long requestSeq;

    /** The last event of the user. */
    public long eventSeq;

    /** The last event that the player has acknowledged. */
    public long ackedEventSeq;

    /** The instance in which the user has a seat. */
    public FakeInstance instance;

    final long clientId;
    final List<byte[]> events = new ArrayList<>();
    final List<Long> eventSeqs = new ArrayList<>();
    final List<byte[]> outputs = new ArrayList<>();
    FakeConnection connection;
    int seat;
    long inputSeq;
    long outputSeq;
    long ackedOutputSeq;

    FakeUser(final long userId, final long clientId)
    {
        this.userId = userId;
        this.clientId = clientId;
    }

    void onAck(final long newEventSeq)
    {
        ackedEventSeq = newEventSeq;
    }

    void takeSeatIn(final FakeInstance instance, final int seat)
    {
        this.instance = instance;
        this.seat = seat;
        inputSeq = 0;
        outputSeq = 0;
        ackedOutputSeq = 0;
        outputs.clear();
        inputsGiven.clear();
    }
}

package io.muster.failover.history.record;

import io.muster.codecs.RefusalCode;

import java.util.List;

/** An operation of a client, with its times and its result. The result is set when the reply arrives, if one does. */
public final class Operation
{
    /** Id of the client, from 1. A client has one operation at a time. */
    public final long client;
    public final OperationKind kind;
    public final long invokedNs;
    /** Of ENTER and LOG_OUT. */
    public String name = "";
    /** The user that requests, is removed or is queried; for ENTER the user id in the reply. */
    public long user;
    /** The instance in the request; for CREATE the one created, for READ_USER the user's instance or 0. */
    public long instance;
    /** The seat that was taken or read. */
    public int seat;
    /** Of the instance that was created or joined. */
    public int seatsMax;
    /** For READ_USER the user's last event; for other operations the event of the reply, or 0. */
    public long eventSeq;
    /** Of READ_INSTANCES. */
    public List<OpenInstance> found = List.of();
    public boolean isCompleted;
    /** NONE if the operation was successful. */
    public RefusalCode code = RefusalCode.NONE;
    public long returnedNs = Long.MAX_VALUE;
    /** Log position of the reply. */
    public long position;
    /** The operation was applied after this position: usually one below {@link #position}, lower for joined replies. */
    public long afterPosition;

    public Operation(final long client, final OperationKind kind, final long invokedNs)
    {
        this.client = client;
        this.kind = kind;
        this.invokedNs = invokedNs;
    }

    /** Sets the result. */
    public void complete(final RefusalCode answerCode, final long atPosition, final long nowNs)
    {
        code = answerCode;
        position = atPosition;
        afterPosition = atPosition - 1;
        returnedNs = nowNs;
        isCompleted = true;
    }

    /** True if there was a reply, and no refusal. */
    public boolean isSuccessful()
    {
        return isCompleted && code == RefusalCode.NONE;
    }

    /** True if a seat was reserved, and the game then refused it or was lost. */
    public boolean isReservationLost()
    {
        return isCompleted &&
            (code == RefusalCode.SEAT_DECLINED || code == RefusalCode.INSTANCE_NOT_STARTED ||
            code == RefusalCode.GAME_NODE_LOST);
    }

    /** True if the result was that the game node of the instance is down. */
    public boolean isNodeLost()
    {
        return isCompleted && code == RefusalCode.GAME_NODE_LOST;
    }

    @Override
    public String toString()
    {
        return "client " + client + ' ' + kind + (name.isEmpty() ? "" : ' ' + name) + " user " + user + " instance " +
            instance + (isCompleted ? " -> " + code + " seat " + seat + " event " + eventSeq +
            (found.isEmpty() ? "" : " " + found) + " at (" + afterPosition + ", " + position + ']' : " -> unanswered") +
            " [" + invokedNs + ", " + returnedNs + ')';
    }
}

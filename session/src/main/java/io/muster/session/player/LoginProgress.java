package io.muster.session.player;

/** The part of a login that involves a world node: the proof of an account, or the check of a visitor's name. */
public final class LoginProgress
{
    /** The last LoginAccount of the connection, or 0. Replies to other calls are dropped. */
    public long callId;
    /** True once a LoginAccount has extended the deadline of the connection. */
    public boolean isExtended;
    /** True if the last LoginAccount could not create an account because the node was full. */
    public boolean isCreationDenied;
    /** The key epoch with which the account was authenticated; the master repeats it for a resume. */
    public int keyEpoch;
    /** The credential with which the connection has logged in; 0 after a resume. */
    public long credentialId;
    /** The login that the client continues by itself; 0 if the player has asked for a login. */
    public long returnsTo;
    /** True if this login has no key, and is within its network's rate of new users. */
    public boolean isWithinRate;
    /** True once the connection has sent a token. A reply does not name the kind of credential that it accepts. */
    public boolean hasSentToken;
    /** True if the connection has shown a credential of its account. */
    public boolean isConfirmed;
    /** The time at which that credential was accepted. */
    public long confirmedNs;
    /** True while UserEnter must wait for the check of a visitor's name. */
    public boolean isNameUnchecked;
    /** The number of CheckName packets that were sent for the name. */
    public char checks;
    /** The time of the last CheckName. */
    public long checkNs;
    /** The epoch of the slot table at the last CheckName. */
    public long checkEpoch;

    /** A world node has accepted a credential other than a token. */
    public void onConfirmed(final long nowNs)
    {
        isConfirmed = true;
        confirmedNs = nowNs;
    }

    void clear()
    {
        callId = 0;
        isExtended = false;
        isCreationDenied = false;
        keyEpoch = 0;
        credentialId = 0;
        returnsTo = 0;
        isWithinRate = false;
        hasSentToken = false;
        isConfirmed = false;
        isNameUnchecked = false;
        checks = 0;
    }
}

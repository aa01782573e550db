package io.muster.client.account;

import io.muster.client.call.Attempts;
import io.muster.client.call.CallRefusedException;
import io.muster.codecs.AccountAcceptedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.LoginAccountEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.player.RefusalClass;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The proof with which a player logs in to its account: first the application's credential, and then the token that the
 * login has returned. Not for applications.
 */
public final class AccountLogin
{
    private static final byte[] NO_NAME = {};

    private Credential credential;
    private byte[] secret;
    private byte[] newName = NO_NAME;
    private boolean mayCreate;
    private long callId;
    private Attempts attempts;
    private long id;
    private String name = "";
    private boolean isCreated;
    private boolean isWelcomed;
    private CallRefusedException refusal;

    /** True if the player logs in to an account, and not as a visitor. */
    public boolean hasProof()
    {
        return credential != null;
    }

    /** Returns the token of the last login, or null. */
    public byte[] token()
    {
        return credential != null && credential.kind == CredentialKind.TOKEN ? credential.secret : null;
    }

    public long id()
    {
        return id;
    }

    public String name()
    {
        return name;
    }

    boolean isCreated()
    {
        return isCreated;
    }

    CallRefusedException refusal()
    {
        return refusal;
    }

    /** Replaces the proof. @param nameOfNew null to create no account. */
    public void use(final Credential newCredential, final byte[] nameOfNew)
    {
        forget();
        credential = newCredential;
        mayCreate = nameOfNew != null;
        newName = newCredential.kind == CredentialKind.NAME || nameOfNew == null ? newCredential.name : nameOfNew;
    }

    /** Continues with the token of a login. */
    public void useToken(final long accountId, final String accountName, final byte[] token)
    {
        use(Credential.token(token), null);
        id = accountId;
        name = accountName;
    }

    public void onRenamed(final String newName)
    {
        name = newName;
    }

    /** Forgets the account and its proof. */
    public void forget()
    {
        credential = null;
        secret = null;
        id = 0;
        name = "";
        reset();
    }

    /** Forgets the attempts and the result of the last login. */
    public void reset()
    {
        attempts = null;
        isCreated = false;
        refusal = null;
    }

    /** Starts a login on a new connection. The attempts count on, so that the next one reaches another world node. */
    public void begin(final long newCallId)
    {
        callId = newCallId;
        secret = null;
        attempts = attempts == null ? new Attempts() : attempts;
        attempts.onReconnected();
    }

    /** True while the login waits for a world node. */
    public boolean isUnderWay()
    {
        return attempts != null;
    }

    /** True if a reply belongs to the login that is under way. */
    public boolean awaits(final long repliedCallId)
    {
        return attempts != null && callId == repliedCallId;
    }

    /** True if the login is under way and must be sent. */
    public boolean isDue(final long nowNs)
    {
        return attempts != null && attempts.isDue(nowNs);
    }

    /** True if the login has had all of its attempts. */
    public boolean isExhausted()
    {
        return attempts != null && attempts.isExhausted();
    }

    /** Returns the message of the next attempt of a new login, and counts the attempt. */
    public DirectBuffer nextAttempt(final long nowNs)
    {
        return nextAttempt(nowNs, 0);
    }

    /** Returns the message of the next attempt, and counts the attempt. @param loginId to continue, or 0. */
    public DirectBuffer nextAttempt(final long nowNs, final long loginId)
    {
        secret = secret == null ? credential.drawSecret() : secret;
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = new LoginAccountEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .callId(callId)
            .attempt(attempts.next())
            .kind(credential.kind)
            .loginId(loginId)
            .reset(credential.reset)
            .mayCreate(mayCreate ? BooleanType.TRUE : BooleanType.FALSE)
            .putName(newName, 0, newName.length)
            .putSubject(credential.subject, 0, credential.subject.length)
            .putSecret(secret, 0, secret.length)
            .limit();
        attempts.onSent(nowNs);
        return new UnsafeBuffer(buffer.byteArray(), 0, length);
    }

    /** Replaces the credential by the token. */
    public void on(final AccountAcceptedDecoder message)
    {
        final String accountName = message.name();
        final byte[] token = new byte[message.tokenLength()];
        message.getToken(token, 0, token.length);
        // A full server may accept the account and refuse its user. The next attempt then uses the token.
        final boolean isNew = message.isCreatedRaw() == BooleanType.TRUE.value() || isCreated && !isWelcomed;
        useToken(message.accountId(), accountName, token);
        isCreated = isNew;
        isWelcomed = false;
    }

    /** The master has accepted the user of the account. */
    public void onWelcome()
    {
        isWelcomed = true;
    }

    /** Stops the login. A password is forgotten in each case, and a token if it cannot work again. */
    public void onClosed(final CallRefusedException reason)
    {
        if (RefusalClass.ENDS_TOKEN.has(reason.code()) || RefusalClass.ENDS_LOGIN.has(reason.code()) || token() == null)
        {
            forget();
        }
        attempts = null;
        refusal = reason;
    }
}

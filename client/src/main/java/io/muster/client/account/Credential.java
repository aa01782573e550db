package io.muster.client.account;

import io.muster.codecs.CredentialKind;
import io.muster.codecs.CredentialSecretEncoder;
import io.muster.codecs.GivenNameStringEncoder;
import io.muster.codecs.ResetStep;
import io.muster.codecs.SubjectStringEncoder;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.function.Supplier;

/** A proof of an account. Each factory throws {@link IllegalArgumentException} for a text that is too long to send. */
public final class Credential
{
    private static final int DEVICE_BYTES = 32;
    private static final int PASSWORD_BYTES_MAX = 1_024;
    private static final int SECRET_BYTES_MAX = CredentialSecretEncoder.lengthMaxValue();
    private static final SecureRandom RANDOM = new SecureRandom();

    final CredentialKind kind;
    final byte[] name;
    final byte[] subject;
    final byte[] secret;
    final ResetStep reset;

    /** Null unless the secret is valid only once. */
    private final Supplier<String> tickets;

    private Credential(final CredentialKind kind, final String name, final String subject, final byte[] secret)
    {
        this(kind, name, subject, secret, ResetStep.NONE, null);
    }

    private Credential(
        final CredentialKind kind,
        final String name,
        final String subject,
        final byte[] secret,
        final ResetStep reset,
        final Supplier<String> tickets)
    {
        this.reset = reset;
        this.tickets = tickets;
        this.kind = kind;
        this.name = nameBytes(name);
        this.subject = within(SubjectStringEncoder.lengthMaxValue(), "an e-mail address", utf8(subject));
        this.secret = within(SECRET_BYTES_MAX, "a token or a secret", secret);
    }

    /** Draws the secret of a new guest. Store it like a password before the first login. */
    public static byte[] newDeviceSecret()
    {
        final byte[] secret = new byte[DEVICE_BYTES];
        RANDOM.nextBytes(secret);
        return secret;
    }

    /** Returns the credential of a guest. @param secret 16 to 64 random bytes, as from {@link #newDeviceSecret}. */
    public static Credential device(final byte[] secret)
    {
        return new Credential(CredentialKind.DEVICE, "", "", secret.clone());
    }

    public static Credential email(final String address, final String password)
    {
        return new Credential(CredentialKind.EMAIL, "", address, passwordBytes(password));
    }

    /**
     * Returns the request for a mail with a code. Its login always ends with a refusal: MAIL_SENT if all is well,
     * whether or not an account has the address.
     */
    public static Credential forgottenPassword(final String address)
    {
        return new Credential(CredentialKind.EMAIL, "", address, new byte[0], ResetStep.ASK, null);
    }

    /** Returns the code of that mail with a new password. Its login also logs the account out on all other devices. */
    public static Credential passwordReset(final String address, final String code, final String newPassword)
    {
        passwordBytes(newPassword);
        return new Credential(
            CredentialKind.EMAIL, "", address, utf8(code.replace('\n', ' ') + "\n" + newPassword), ResetStep.FINISH,
            null);
    }

    /** Returns a name with a password. A link gives the account that name, or keeps its name for an empty one. */
    public static Credential name(final String name, final String password)
    {
        return new Credential(CredentialKind.NAME, name, "", passwordBytes(password));
    }

    /** Returns a signed token of the studio's backend or of an OpenID Connect issuer, such as Google or Apple. */
    public static Credential jwt(final String token)
    {
        return new Credential(CredentialKind.JWT, "", "", utf8(token));
    }

    /** Returns a ticket of Steam's {@code GetAuthTicketForWebApi}. @param ticket in hexadecimal. */
    public static Credential steam(final String ticket)
    {
        return new Credential(CredentialKind.STEAM, "", "", utf8(ticket));
    }

    /** Returns a source of tickets. The SDK calls it for each connection, since a ticket may be valid only once. */
    public static Credential steamTickets(final Supplier<String> tickets)
    {
        return new Credential(
            CredentialKind.STEAM, "", "", new byte[0], ResetStep.NONE, Objects.requireNonNull(tickets));
    }

    /** Returns the secret for one use. */
    byte[] drawSecret()
    {
        return tickets == null ? secret : steam(tickets.get()).secret;
    }

    static Credential token(final byte[] token)
    {
        return new Credential(CredentialKind.TOKEN, "", "", token);
    }

    /** Returns the kind alone, so that logs contain no secrets. */
    @Override
    public String toString()
    {
        return "Credential[" + kind + "]";
    }

    static byte[] nameBytes(final String name)
    {
        return within(GivenNameStringEncoder.lengthMaxValue(), "a name", utf8(name));
    }

    static byte[] passwordBytes(final String password)
    {
        return within(PASSWORD_BYTES_MAX, "a password", utf8(password));
    }

    private static byte[] utf8(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] within(final int bytesMax, final String what, final byte[] bytes)
    {
        if (bytes.length > bytesMax)
        {
            throw new IllegalArgumentException(what + " has at most " + bytesMax + " bytes");
        }
        return bytes;
    }
}

package io.muster.client.state;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The identity of a player, for the next start of the application. Everybody who has it can play as this player, so
 * store it like a password.
 *
 * @param name      of the last login.
 * @param clientId  a random number that the SDK drew. With the name it identifies a visitor.
 * @param key       of the last Welcome, in hexadecimal, or empty.
 * @param accountId 0 for a visitor.
 * @param token     of the last login to the account, in hexadecimal; empty for a visitor.
 */
public record Identity(String name, long clientId, String key, long accountId, String token)
{
    private static final String FORMAT = "muster-1";
    private static final int PARTS = 4;
    /** Followed by the account, the token, and the text of a visitor. */
    private static final String ACCOUNT_FORMAT = "muster-account-1";

    /** @throws IllegalArgumentException if the key or the token is not in hexadecimal. */
    public Identity
    {
        HexFormat.of().parseHex(key);
        HexFormat.of().parseHex(token);
    }

    /** Creates the identity of a visitor. */
    public Identity(final String name, final long clientId, final String key)
    {
        this(name, clientId, key, 0, "");
    }

    /** Returns a text to store. */
    public String text()
    {
        final String visitor = String.join(" ", FORMAT, HexFormat.of().toHexDigits(clientId), key, name);
        return token.isEmpty() ? visitor : String.join(" ", ACCOUNT_FORMAT, Long.toString(accountId), token, visitor);
    }

    /**
     * Reads a stored text.
     *
     * @throws IllegalArgumentException if it is not the result of {@link #text}.
     */
    public static Identity parse(final String text)
    {
        final String[] parts = text.split(" ", PARTS);
        if (parts.length == PARTS && parts[0].equals(ACCOUNT_FORMAT))
        {
            final Identity visitor = parse(parts[3]);
            return new Identity(visitor.name, visitor.clientId, visitor.key, Long.parseLong(parts[1]), parts[2]);
        }
        if (parts.length != PARTS || !parts[0].equals(FORMAT))
        {
            throw new IllegalArgumentException("the text is not a stored identity");
        }
        return new Identity(parts[3], HexFormat.fromHexDigitsToLong(parts[1]), parts[2]);
    }

    /** Returns the name alone, so that logs contain no secrets. */
    @Override
    public String toString()
    {
        return "Identity[name=" + name + "]";
    }

    /** Returns an identity. The key may be null. */
    public static Identity of(final byte[] name, final long clientId, final byte[] key)
    {
        return new Identity(new String(name, StandardCharsets.UTF_8), clientId,
            key == null ? "" : HexFormat.of().formatHex(key));
    }

    /** Returns this identity with an account. */
    public Identity withAccount(final long newAccountId, final byte[] newToken)
    {
        return new Identity(name, clientId, key, newAccountId, HexFormat.of().formatHex(newToken));
    }

    /** Returns the token, or null. */
    public byte[] tokenBytes()
    {
        return token.isEmpty() ? null : HexFormat.of().parseHex(token);
    }

    /** Returns the name in UTF-8. */
    public byte[] nameBytes()
    {
        return name.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the key, or null. */
    public byte[] keyBytes()
    {
        return key.isEmpty() ? null : HexFormat.of().parseHex(key);
    }
}

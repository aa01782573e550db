package io.muster.operations.join;

import io.muster.node.error.ErrorCode;
import io.muster.node.status.AccessToken;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The token with which one machine joins. Its secret never crosses the network between that machine and the cluster.
 *
 * @param id      names the token in requests and in the audit.
 * @param secret  256 bits in hexadecimal.
 * @param address {@code host:port} at which the admin process accepts the token.
 */
public record JoinToken(String id, String secret, String address)
{
    /** The regular expression of an id. */
    public static final String ID = "[0-9a-f]{8}";

    private static final int ID_LENGTH = 8;
    private static final int PORT_MAX = 65_535;
    private static final Pattern FORM = Pattern.compile(
        "msj_(" + ID + ")_([0-9a-f]{64})@((?:[A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+]):([1-9][0-9]{0,4}))");

    /** Returns a new token. */
    public static JoinToken random(final String address)
    {
        return new JoinToken(
            AccessToken.random().value().substring(0, ID_LENGTH), AccessToken.random().value(), address);
    }

    /** @throws io.muster.node.error.CodedException JOIN_TOKEN_INVALID, whose message does not contain the text. */
    public static JoinToken parse(final String text)
    {
        final Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches() || Integer.parseInt(parts.group(4)) > PORT_MAX)
        {
            throw ErrorCode.JOIN_TOKEN_INVALID.exception(
                "the token is incomplete or mistyped; its form is msj_ID_SECRET@HOST:PORT");
        }

        return new JoinToken(parts.group(1), parts.group(2), parts.group(3));
    }

    /** Returns the token with its secret, for the operator. */
    public String text()
    {
        return "msj_" + id + "_" + secret + "@" + address;
    }

    /** Returns the id only, so that the secret does not get into a log. */
    @Override
    public String toString()
    {
        return id;
    }
}

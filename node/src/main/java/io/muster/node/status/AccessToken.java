package io.muster.node.status;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.SecretFile;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The token that a caller of an HTTP page sends as {@code Authorization: Bearer TOKEN}. It is never printed by {@link
 * #toString}, so that it does not get into a log.
 */
public final class AccessToken
{
    private static final String SCHEME = "Bearer ";
    private static final int RANDOM_BYTES = 32;
    private static final int LENGTH_MIN = 32;
    private static final int LENGTH_MAX = 256;
    private static final Pattern NOT_ALLOWED = Pattern.compile("[^A-Za-z0-9._~+/=-]");

    private final String value;
    private final byte[] header;

    private AccessToken(final String value)
    {
        this.value = value;
        header = header().getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns a new token of 256 random bits. */
    public static AccessToken random()
    {
        final byte[] bytes = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(bytes);
        return new AccessToken(HexFormat.of().formatHex(bytes));
    }

    /**
     * Reads a token from a file that contains nothing else.
     *
     * @param setting the name of the setting that names the file, for messages.
     * @throws CodedException CONFIG_MISSING or CONFIG_MALFORMED; the message never contains the token.
     */
    public static AccessToken read(final String setting, final Path file)
    {
        final List<String> lines = SecretFile.lines(setting, file);
        final List<String> filled = lines.stream().filter((line) -> !line.isEmpty()).toList();
        final String rule = " must contain " + LENGTH_MIN + " to " + LENGTH_MAX + " letters and digits, but ";
        if (filled.size() != 1)
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(
                setting + ": " + file + rule + (filled.isEmpty() ? "is empty" : "has " + filled.size() + " lines"));
        }
        final String text = filled.get(0);
        final Optional<String> stray = SecretFile.strayCharacter(text, NOT_ALLOWED);
        if (stray.isPresent() || text.length() < LENGTH_MIN || text.length() > LENGTH_MAX)
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(setting + ": " + file + ":" + (lines.indexOf(text) + 1) +
                rule + stray.orElse("has " + text.length()));
        }
        return new AccessToken(text);
    }

    /** Returns the token itself, to store it or to pass it to a browser. */
    public String value()
    {
        return value;
    }

    /** Returns the value of the {@code Authorization} header. */
    public String header()
    {
        return SCHEME + value;
    }

    /** Compares a header, or null, in a time that does not depend on its content. */
    boolean isIn(final String authorization)
    {
        return authorization != null &&
            MessageDigest.isEqual(header, authorization.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public String toString()
    {
        return "AccessToken";
    }
}

package io.muster.node.machine;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.platform.FileModes;
import io.muster.node.text.TextFile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads a file with secrets, and checks that it is accessible only to those who need it. Each method takes the name of
 * the setting that names the file, for messages, and throws a {@link CodedException} that never contains a secret:
 * CONFIG_MISSING if the file cannot be read, CONFIG_MALFORMED for its mode or its encoding.
 */
public final class SecretFile
{
    /** A container gets its secrets as files of root with mode 0440, which it reads as a member of their group. */
    private static final String MODES = "[r-][w-]-[r-]-----";

    private SecretFile()
    {
    }

    /** Returns all lines without the spaces around them. */
    public static List<String> lines(final String setting, final Path file)
    {
        return text(setting, file).lines().map(TextFile::strip).toList();
    }

    /** Returns the whole text. The file is read once, since it may be a pipe. */
    public static String text(final String setting, final Path file)
    {
        return TextFile.decode(setting + ": " + file, bytes(setting, file), ErrorCode.CONFIG_MALFORMED);
    }

    /** Returns the first line with its spaces, which may belong to a password. */
    public static String firstLineOf(final String text)
    {
        return text.lines().findFirst().orElse("");
    }

    /** Returns a warning with its code if the first line of a file may not be the secret that was meant. */
    public static Optional<String> doubtOf(final String setting, final Path file, final String text)
    {
        final String first = firstLineOf(text);
        final String place = " " + setting + ": the first line of " + file + " is the secret, ";
        if (hasLaterText(text))
        {
            return Optional.of(ErrorCode.VALUE_IGNORED.code() + place + "and the text after that line is ignored");
        }

        return Optional.ofNullable(!first.equals(TextFile.strip(first)) ? "the spaces around it" :
            first.matches("[\"'\\p{Pi}].*[\"'\\p{Pf}]") ? "its quotation marks" :
            first.matches("(.*\\s)?(#|//)\\s.*") ? "what looks like a comment" :
            first.matches("(?i)(export )?\\w*(secret|password|key) ?(=|: )[^=].*") ? "the name at its start" : null)
            .map((part) -> ErrorCode.VALUE_DOUBTFUL.code() + place + "including " + part);
    }

    /** True if the first line is a comment or the header of a format, which others can guess, and text follows. */
    public static boolean hasHeading(final String text)
    {
        return hasLaterText(text) &&
            TextFile.strip(firstLineOf(text)).matches("(#|;|//|/\\*|--|<!--).*\\s.*|\\p{Punct}+|\\{\\\\rtf.*");
    }

    private static boolean hasLaterText(final String text)
    {
        return text.lines().skip(1).anyMatch((line) -> !TextFile.strip(line).isEmpty());
    }

    /** Returns the bytes of the file. */
    public static byte[] bytes(final String setting, final Path file)
    {
        final byte[] bytes;
        try
        {
            bytes = TextFile.bytes(file, TextFile.SMALL_BYTES_MAX, ErrorCode.CONFIG_MISSING);
        }
        catch (final CodedException ex)
        {
            throw ex.error().exception(setting + ":" + ex.getMessage().substring(ex.error().code().length()), ex);
        }
        try
        {
            checkPermissions(setting, file);
            return bytes;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.CONFIG_MISSING.exception(setting + ": cannot read the mode of " + file, ex);
        }
    }

    /** Describes the first character of a line that is not allowed, by its column and kind, or returns empty. */
    public static Optional<String> strayCharacter(final String line, final Pattern notAllowed)
    {
        return notAllowed.matcher(line).results().findFirst().map((stray) -> "character " + stray.end() + " is " +
            (TextFile.strip(stray.group()).isEmpty() ? "a space or invisible" :
            stray.group().matches("[\"'\\p{Pi}\\p{Pf}]") ? "a quotation mark" :
            stray.group().equals("#") ? "#, and this file cannot have comments" : "not allowed there"));
    }

    /**
     * Checks that only the owner and the group of a file can read it, and only the owner can write it.
     *
     * @param setting the name of the setting that names the file, for the message.
     * @throws CodedException CONFIG_MALFORMED.
     * @throws IOException    if the file cannot be read.
     */
    public static void checkPermissions(final String setting, final Path file) throws IOException
    {
        final String mode = FileModes.of(file);
        if (mode != null && !mode.matches(MODES) && !FileModes.areIgnoredFor(file))
        {
            throw new CodedException(ErrorCode.CONFIG_MALFORMED, setting + ": the mode of " + file + " is " +
                mode + ", but must be 0600, or 0440 for a mounted secret");
        }
    }
}

package io.muster.world.mail;

import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The subject and the body of a mail. Both are the studio's, and no text of a player is ever put into them. */
public record MailText(String subject, String body)
{
    private static final String CODE = "{code}";

    /**
     * Takes the first line of a file as the subject, and the other lines as the body.
     *
     * @throws io.muster.node.error.CodedException CONFIG_MISSING or CONFIG_MALFORMED.
     */
    static MailText of(final String setting, final String file, final String otherwise)
    {
        final List<String> lines = (file.isEmpty() ? otherwise : TextFile.decode(setting + ": " + file,
            TextFile.bytes(Path.of(file), TextFile.SMALL_BYTES_MAX, ErrorCode.CONFIG_MISSING),
            ErrorCode.CONFIG_MALFORMED)).strip().lines().toList();
        final String body = lines.stream().skip(1).dropWhile(String::isBlank).collect(Collectors.joining("\n"));
        if (!body.contains(CODE))
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(
                setting + ": " + file + " needs the subject in its first line, and " + CODE + " in a later line");
        }
        return new MailText(lines.get(0).replaceFirst("(?i)^subject:", "").strip(), body + "\n");
    }

    /** Fills in a code, and the time for which it is valid. */
    public MailText with(final String code, final long lifetimeMs)
    {
        final String minutes = Long.toString(Math.max(1, TimeUnit.MILLISECONDS.toMinutes(lifetimeMs)));
        return new MailText(subject.replace(CODE, code), body.replace(CODE, code).replace("{minutes}", minutes));
    }
}

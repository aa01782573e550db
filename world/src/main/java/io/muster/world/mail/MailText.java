package io.muster.world.mail;

import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The subject and the body of a mail. Both are the studio's, and no text of a player is ever put into them. */
public record MailText(String subject, String body)
{
    static final String CODE = "code";
    static final String CHANGES = "changes";

    /** Also the forms of other template languages, with two braces or a dollar sign. The group is the name. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$?\\{{1,3}\\h*([\\w.-]+)\\h*}{1,3}");
    private static final String MINUTES = "minutes";
    private static final Pattern MARKUP = Pattern.compile(
        "(?i)<(!doctype|!--|\\?xml|(html|head|meta|title|style|body|div|table|center|h[1-6]|p|br|img)[\\s/>]|/\\w+>)");
    private static final Pattern TITLE = Pattern.compile("(?i)<title[^>]*>\\s*([^<\\s][^<]*)</title>");
    private static final Pattern ENTITY = Pattern.compile("&(\\w+|#\\d{1,6}|#x\\p{XDigit}{1,5});");
    private static final Map<String, String> ENTITIES =
        Map.of("amp", "&", "lt", "<", "gt", ">", "quot", "\"", "apos", "'", "nbsp", " ");
    private static final Pattern HEADER = Pattern.compile("(?im)^(from|to|b?cc|reply-to|content-type|mime-version):");

    /**
     * Takes the first line of a file as the subject, and the other lines as the body. A file that begins with HTML is
     * the body, and its title is the subject.
     *
     * @param content   the placeholder of the text. Only a code must be present, since changes are in English.
     * @param otherwise the text without a file. It also has the subject for HTML without a title.
     * @throws io.muster.node.error.CodedException CONFIG_MISSING or CONFIG_MALFORMED.
     */
    static MailText of(
        final String setting,
        final String file,
        final String content,
        final String otherwise,
        final Consumer<String> warnings)
    {
        final String source = setting + ": " + file;
        final String text = TextFile.strip(file.isEmpty() ? otherwise : TextFile.decode(source,
            TextFile.bytes(Path.of(file), TextFile.SMALL_BYTES_MAX, ErrorCode.CONFIG_MISSING),
            ErrorCode.CONFIG_MALFORMED)) + "\n";
        final MailText mail = !MARKUP.matcher(text).lookingAt() ? split(text) : new MailText(
            TITLE.matcher(text).results().findFirst().map((title) -> plainOf(title.group(1)))
            .orElse(split(otherwise).subject), text);
        final boolean hasCode = content.equals(CODE);
        if (hasCode && PLACEHOLDER.matcher(mail.body).results().noneMatch((it) -> it.group(1).equalsIgnoreCase(CODE)))
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(
                source + " needs the subject in its first line, and {code} in a later line");
        }
        final String rest = filled(text, hasCode ? Map.of(CODE, "", MINUTES, "") : Map.of(content, ""));
        Stream.of(PLACEHOLDER.matcher(rest), HEADER.matcher(text), ENTITY.matcher(mail.subject))
            .flatMap(Matcher::results).map(MatchResult::group).distinct().forEach((part) -> warnings.accept(
            ErrorCode.VALUE_DOUBTFUL.code() + " " + source + ": players get " + part +
            " as it is; the file has a subject and a text, in which " +
            (hasCode ? "{code} and {minutes} are" : "{changes} is") + " filled in"));
        return mail;
    }

    private static MailText split(final String text)
    {
        final String[] parts = text.split("\n(\\s*\n)?", 2);
        return new MailText(TextFile.strip(parts[0].replaceFirst("(?i)^subject:", "")), parts[1]);
    }

    private static String plainOf(final String title)
    {
        return ENTITY.matcher(title).replaceAll((it) -> Matcher.quoteReplacement(
            it.group(1).startsWith("#x") ? Character.toString(Integer.parseInt(it.group(1).substring(2), 16)) :
            it.group(1).startsWith("#") ? Character.toString(Integer.parseInt(it.group(1).substring(1))) :
            ENTITIES.getOrDefault(it.group(1), it.group()))).replaceAll("\\s+", " ").strip();
    }

    /** True if the body has tags of HTML. */
    boolean isHtml()
    {
        return MARKUP.matcher(body).find();
    }

    /** Fills in a code, and the time for which it is valid. */
    public MailText with(final String code, final long lifetimeMs)
    {
        final long minutes = Math.max(1, TimeUnit.MILLISECONDS.toMinutes(lifetimeMs));
        return with(Map.of(CODE, code, MINUTES, Long.toString(minutes)));
    }

    /** Fills in the sentences about the changes to an account. */
    public MailText with(final String changes)
    {
        return with(Map.of(CHANGES, changes));
    }

    private MailText with(final Map<String, String> values)
    {
        return new MailText(filled(subject, values), filled(body, values));
    }

    private static String filled(final String text, final Map<String, String> values)
    {
        return PLACEHOLDER.matcher(text).replaceAll((it) ->
            Matcher.quoteReplacement(values.getOrDefault(it.group(1).toLowerCase(Locale.ROOT), it.group())));
    }
}

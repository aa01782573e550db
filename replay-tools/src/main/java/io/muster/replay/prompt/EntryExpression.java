package io.muster.replay.prompt;

import io.muster.master.engine.Engine;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.replay.log.LogEntry;
import io.muster.replay.log.LogEntryKind;
import io.muster.replay.text.MessageNames;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects log entries, such as {@code type=UserRequest user=42} or {@code users>=1000}. Conditions are separated by
 * blanks, and all must hold; those about messages must hold for the same message.
 */
final class EntryExpression
{
    static final String FIELDS = "type user (id or name) name instance node code word (of a message), users detached" +
        " instances commands position term time-ms kind (of the entry)";

    private static final Pattern TERM = Pattern.compile("([a-z-]+)(<=|>=|!=|=|<|>)('[^']*'|\"[^\"]*\"|\\S+)");
    /** A refusal code in a message that was printed as text or as JSON. */
    private static final Pattern CODE = Pattern.compile("\\bcode\"?[=:]\"?([A-Z_]+)");
    private static final Set<String> OF_MESSAGES = Set.of("type", "user", "name", "instance", "node", "code", "word");
    private static final Set<String> OF_MOMENT =
        Set.of("users", "detached", "instances", "commands", "position", "term", "time-ms", "kind");
    private static final Set<String> WORDS = Set.of("type", "name", "code", "word", "kind");

    private record FieldCondition(String field, String operator, String value, long number)
    {
    }

    private final String text;
    private final List<FieldCondition> ofMessages = new ArrayList<>();
    private final List<FieldCondition> ofMoment = new ArrayList<>();

    /** @throws CodedException OPTION_INVALID, with the condition that is invalid. */
    EntryExpression(final String text)
    {
        this.text = text;
        final Matcher matcher = TERM.matcher(text);
        int end = 0;
        while (matcher.find())
        {
            refuseUnless(text.substring(end, matcher.start()).isBlank(), text.substring(end, matcher.start()));
            end = matcher.end();
            add(matcher.group(1), matcher.group(2), unquoted(matcher.group(3)), matcher.group());
        }
        refuseUnless(text.substring(end).isBlank() && end > 0, text.substring(end));
    }

    private void add(final String field, final String operator, final String value, final String term)
    {
        refuseUnless(OF_MESSAGES.contains(field) || OF_MOMENT.contains(field), term);
        final boolean isWord = WORDS.contains(field);
        final String digits = value.replaceAll("[,_]", "");
        final boolean isName = field.equals("user") && !digits.matches("\\d+");
        refuseUnless(isWord || isName ? operator.matches("!?=") : digits.matches("-?\\d{1,18}"), term);
        refuseUnless(!field.equals("kind") ||
            Stream.of(LogEntryKind.values()).anyMatch((kind) -> kind.label().equals(value)), term);
        refuseUnless(!field.equals("type") || MessageNames.find(value).isPresent(), term);
        final long number = isWord || isName ? 0 : Long.parseLong(digits);
        final FieldCondition parsed = new FieldCondition(field, operator, isName ? value :
            value.toLowerCase(Locale.ROOT), number);
        (OF_MESSAGES.contains(field) ? ofMessages : ofMoment).add(parsed);
    }

    private static String unquoted(final String value)
    {
        final boolean isQuoted = value.length() > 1 && (value.charAt(0) == '\'' || value.charAt(0) == '"');
        return isQuoted ? value.substring(1, value.length() - 1) : value;
    }

    /** True if the last applied entry meets all conditions. */
    boolean matches(final ReplayStep step)
    {
        for (final FieldCondition term : ofMoment)
        {
            if (!matches(term, step))
            {
                return false;
            }
        }
        return ofMessages.isEmpty() || step.messages().stream().anyMatch((it) -> matches(it, step));
    }

    private boolean matches(final StepMessage message, final ReplayStep step)
    {
        for (final FieldCondition term : ofMessages)
        {
            final boolean isNamed = term.field.equals("user") && term.number == 0;
            if (!(isNamed ? is(term, isAbout(term.value, message, step)) : matches(term, message)))
            {
                return false;
            }
        }
        return true;
    }

    /** Most messages do not carry the user's name, so the engine's records are searched for it. */
    private static boolean isAbout(final String userName, final StepMessage message, final ReplayStep step)
    {
        return userName.equals(message.name()) || message.userId() != 0 &&
            step.master().records().user(userName)
                .filter((user) -> user.path("id").asLong() == message.userId()).isPresent();
    }

    private static boolean matches(final FieldCondition term, final StepMessage message)
    {
        return switch (term.field)
        {
            case "type" -> is(term, term.value.equals(String.valueOf(message.type()).toLowerCase(Locale.ROOT)));
            case "name" -> is(term, term.value.equals(message.name().toLowerCase(Locale.ROOT)));
            case "code" -> is(term, CODE.matcher(message.text()).results()
                .anyMatch((it) -> it.group(1).equalsIgnoreCase(term.value)));
            case "word" -> is(term, message.text().toLowerCase(Locale.ROOT).contains(term.value));
            case "user" -> compares(term, message.userId());
            case "instance" -> compares(term, message.instanceId());
            default -> compares(term, message.nodeId());
        };
    }

    private static boolean matches(final FieldCondition term, final ReplayStep step)
    {
        final Engine engine = step.master().engine();
        final LogEntry entry = step.master().entry();
        return switch (term.field)
        {
            case "users" -> compares(term, engine.users());
            case "detached" -> compares(term, engine.usersDetached());
            case "instances" -> compares(term, engine.instances());
            case "commands" -> compares(term, engine.commandsApplied());
            case "position" -> compares(term, step.master().position());
            case "term" -> compares(term, entry.termId());
            case "time-ms" -> compares(term, entry.timestampMs());
            default -> is(term, term.value.equals(entry.kind().label()));
        };
    }

    private static boolean is(final FieldCondition term, final boolean isEqual)
    {
        return isEqual == term.operator.equals("=");
    }

    private static boolean compares(final FieldCondition term, final long value)
    {
        return switch (term.operator)
        {
            case "=" -> value == term.number;
            case "!=" -> value != term.number;
            case "<" -> value < term.number;
            case "<=" -> value <= term.number;
            case ">" -> value > term.number;
            default -> value >= term.number;
        };
    }

    private static void refuseUnless(final boolean holds, final String term)
    {
        if (!holds)
        {
            throw ErrorCode.OPTION_INVALID.exception("'" + term.strip() + "' is not understood; write field=value, or" +
                " for numbers also != < <= > >=. Fields: " + FIELDS);
        }
    }

    @Override
    public String toString()
    {
        return text;
    }
}

package io.muster.codecs;

import io.muster.codecs.generator.ClientRules;
import org.agrona.BitUtil;
import org.agrona.ExpandableArrayBuffer;
import uk.co.real_logic.sbe.xml.CompositeType;
import uk.co.real_logic.sbe.xml.EncodedDataType;
import uk.co.real_logic.sbe.xml.EnumType;
import uk.co.real_logic.sbe.xml.Field;
import uk.co.real_logic.sbe.xml.Message;
import uk.co.real_logic.sbe.xml.Type;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes {@code docs/reference/protocol.md}: a prelude, and the tables of the messages and types that players see.
 * SBE's parser computes the offsets and lengths.
 */
final class ProtocolPage
{
    private static final int SOFH_LENGTH = 6;
    private static final short SOFH_SBE_LITTLE_ENDIAN = (short)0xEB50;

    /** A line of prose, up to a blank. No line begins with a character that could start a list, heading or quote. */
    private static final Pattern LINE = Pattern.compile("(.{1,116})(?: (?![-+*#>|\\d])|$)");

    /** The senders and receivers of the schemas with their names in headings. A heading names them in this order. */
    private static final List<Map.Entry<String, String>> ENDS = List.of(
        Map.entry("player", "players"),
        Map.entry("node", "every node"),
        Map.entry("session", "session nodes"),
        Map.entry("game", "game nodes"),
        Map.entry("match", "match nodes"),
        Map.entry("world", "world nodes"),
        Map.entry("client", "query clients"),
        Map.entry("master", "the master"),
        Map.entry("replica", "the master's replicas"),
        Map.entry("capture", "capture files"));

    private final StringBuilder page = new StringBuilder();
    private final SchemaFile muster = SchemaFile.of("muster");
    private final ClientRules rules;
    /** The types that only nodes use. */
    private final Set<String> nodeTypes = typesOf(false);

    private ProtocolPage() throws Exception
    {
        rules = ClientRules.read(SchemaFile.ROOT.resolve("codecs/src/main/sbe/muster.xml"));
        nodeTypes.removeAll(typesOf(true));
    }

    static String of(final String prelude) throws Exception
    {
        final ProtocolPage page = new ProtocolPage();
        final SchemaFile samples = SchemaFile.of("samples");
        page.add(prelude.replace("{login-frame}", exampleFrame()).strip()).add("");
        final String explained =
            Files.readString(SchemaFile.ROOT.resolve("codecs/src/test/resources/protocol-rules.md"));
        page.add(Pattern.compile("\\{([a-z-]+)}").matcher(explained)
            .replaceAll((name) -> "`" + String.join("`, `", page.rules.codesByClass().get(name.group(1))) + "`"));
        page.contract(page.muster, page.messagesOf(true), "The messages");
        page.contract(samples, samples.messages(), "The payloads of the sample games");
        return page.page.toString().strip() + '\n';
    }

    private List<Message> messagesOf(final boolean ofPlayers)
    {
        return muster.messages().stream().filter((it) -> it.semanticType().contains("player") == ofPlayers).toList();
    }

    private Set<String> typesOf(final boolean ofPlayers)
    {
        return messagesOf(ofPlayers).stream().flatMap((message) -> typesOf(message.fields()))
            .collect(Collectors.toCollection(HashSet::new));
    }

    private static Stream<String> typesOf(final List<Field> fields)
    {
        return fields.stream().flatMap((field) -> field.groupFields() == null ? Stream.of(field.type().name()) :
            Stream.concat(Stream.of(field.dimensionType().name()), typesOf(field.groupFields())));
    }

    private void contract(final SchemaFile schemaFile, final List<Message> listed, final String title)
    {
        add("## " + title).add("");
        add("Schema id " + schemaFile.schema().id() + ", version " + schemaFile.schema().version() +
            ", " + schemaFile.schema().byteOrder().toString().toLowerCase(Locale.ROOT).replace('_', ' ') +
            ", `codecs/src/main/sbe/" + schemaFile.name() + ".xml`.").add("");
        overview(listed);
        bySection(listed).forEach((section, messages) ->
        {
            add("### " + section).add("");
            messages.forEach(this::message);
        });
        add("### Types of " + schemaFile.name() + ".xml").add("");
        final Predicate<Type> isListed = (type) -> schemaFile != muster || !nodeTypes.contains(type.name());
        schemaFile.schema().types().stream()
            .filter((type) -> !(type instanceof EnumType)).filter(isListed)
            .sorted((a, b) -> a.name().compareTo(b.name()))
            .forEach(this::type);
        add("");
        schemaFile.enums().stream().filter(isListed).forEach(this::enumeration);
    }

    private void overview(final List<Message> messages)
    {
        add("| id | message | sender > receiver |").add("|---:|---|---|");
        messages.forEach((message) -> add("| " + message.id() + " | [" + message.name() + "](#" +
            message.name().toLowerCase(Locale.ROOT) + ") | " + message.semanticType().replace(">", " > ") + " |"));
        add("");
    }

    private static Map<String, List<Message>> bySection(final List<Message> messages)
    {
        return messages.stream().collect(Collectors.groupingBy(
            (message) -> heading(SchemaFile.sender(message), SchemaFile.receiver(message)),
            LinkedHashMap::new,
            Collectors.toList()));
    }

    /** Returns the heading of a message's section. Of several senders or receivers, the first decides. */
    static String heading(final String senders, final String receivers)
    {
        final int sender = rank(senders.split(",")[0]);
        final int receiver = rank(receivers.split(",")[0]);
        final String first = ENDS.get(Math.min(sender, receiver)).getValue();
        final String second = ENDS.get(Math.max(sender, receiver)).getValue();
        return sender == receiver ? "Internal to " + first : "Between " + first + " and " + second;
    }

    private static int rank(final String end)
    {
        final int rank = ENDS.stream().map(Map.Entry::getKey).toList().indexOf(end);
        if (rank < 0)
        {
            throw new IllegalArgumentException("add the sender or receiver '" + end + "' to ProtocolPage.ENDS");
        }
        return rank;
    }

    private void message(final Message message)
    {
        add("#### " + message.name()).add("");
        add(wrapped("Template " + message.id() + ", " + message.semanticType().replace(">", " > ") +
            ", a block of " + bytes(message.blockLength()) + ". " + sentence(message.description()), "")).add("");
        if (muster.schema().getMessage(message.id()) == message && rules.messages().containsKey(message.name()))
        {
            add(wrapped(textOf(rules.messages().get(message.name())), "")).add("");
        }
        add("| field | type | offset | bytes | meaning |").add("|---|---|---:|---:|---|");
        message.fields().forEach((field) -> field(field, "", ""));
        add("");
    }

    private static String textOf(final ClientRules.Rule rule)
    {
        final String replies = rule.replies().stream().map((it) -> "[" + it + "](#" + it.toLowerCase(Locale.ROOT) + ")")
            .collect(Collectors.joining(", then "));
        return "[Rule](#retry-rules): `" + rule.retry() + (rule.isPlain() ? "`, plain. " : "`. ") +
            (replies.isEmpty() ? "No reply." : "Reply: " + replies + ".") +
            (rule.unknownAfter() == null ? "" : " After `" + rule.unknownAfter() + "` the outcome is unknown.");
    }

    /**
     * Offsets in a group start at the beginning of the entry; a field behind one of variable length has no fixed
     * offset.
     */
    private void field(final Field field, final String path, final String plus)
    {
        if (field.groupFields() != null)
        {
            row(path + field.name(), "group", "then", String.valueOf(field.dimensionType().encodedLength()),
                "`" + field.dimensionType().name() + "`, then for each entry a block of " +
                bytes(field.computedBlockLength()) + " and its groups and data. " + sentence(field.description()));
            field.groupFields().forEach((inner) -> field(inner, path + field.name() + "[].", "+"));
        }
        else if (field.isVariableLength())
        {
            final int lengthBytes = ((CompositeType)field.type()).getType("length").encodedLength();
            row(path + field.name(), field.type().name(), "then", lengthBytes + " + n",
                sentence(field.description() == null ? field.type().description() : field.description()));
        }
        else
        {
            row(path + field.name(), typeName(field.type()), plus + field.computedOffset(),
                String.valueOf(field.type().encodedLength()), sentence(field.description()));
        }
    }

    private void row(
        final String field, final String type, final String offset, final String bytes, final String meaning)
    {
        add("| `" + field + "` | " + type + " | " + offset + " | " + bytes + " | " + meaning.strip() + " |");
    }

    private void type(final Type type)
    {
        final String form = type instanceof CompositeType composite ?
            composite.getTypeList().stream()
                .map((part) -> part.isVariableLength() ? "the bytes" : '`' + part.name() + "` " + typeName(part))
                .collect(Collectors.joining(", ")) :
            encodedName((EncodedDataType)type);
        if (!form.equals(type.name()))
        {
            add(wrapped("- **" + type.name() + "**: " + form + ". " + sentence(type.description()), "  "));
        }
    }

    private void enumeration(final EnumType type)
    {
        final String meaning = sentence(type.description());
        add("#### " + type.name()).add("");
        add(wrapped(type.encodingType().primitiveName() + (meaning.isEmpty() ? "." : ". " + meaning), "")).add("");
        add("| value | name | meaning |").add("|---:|---|---|");
        SchemaFile.values(type).forEach((value) ->
            add("| " + value.primitiveValue() + " | `" + value.name() + "` | " + sentence(value.description()) + " |"));
        add("");
    }

    private String typeName(final Type type)
    {
        final boolean isOurs = Character.isUpperCase(type.name().charAt(0));
        if (!isOurs && type instanceof EncodedDataType encoded && encoded.length() == 1)
        {
            return encodedName(encoded);
        }
        return type instanceof EnumType ?
            "[" + type.name() + "](#" + type.name().toLowerCase(Locale.ROOT) + ")" : type.name();
    }

    private static String encodedName(final EncodedDataType type)
    {
        final String primitive = type.primitiveType().primitiveName();
        return type.length() == 1 ? primitive : type.length() + " × " + primitive + ", " + type.characterEncoding();
    }

    private static String bytes(final int count)
    {
        return count + (count == 1 ? " byte" : " bytes");
    }

    private static String wrapped(final String prose, final String indent)
    {
        return LINE.matcher(prose.strip()).replaceAll("$1\n" + indent).strip();
    }

    private static String sentence(final String description)
    {
        if (description == null || description.isBlank())
        {
            return "";
        }
        return description.matches(".*[.?!]$") ? description : description + '.';
    }

    /**
     * A Login as it is sent over TCP, written by the real codec, in rows of hexadecimal: framing, header, block, name.
     */
    private static String exampleFrame()
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final LoginEncoder login = new LoginEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .clientId(0x0102030405060708L)
            .name("ada");
        final int headerLength = MessageHeaderEncoder.ENCODED_LENGTH;
        final int length = headerLength + login.encodedLength();
        final int block = login.sbeBlockLength();
        final byte[] sofh = ByteBuffer.allocate(SOFH_LENGTH)
            .putInt(SOFH_LENGTH + length).putShort(SOFH_SBE_LITTLE_ENDIAN).array();
        return hex(sofh, 0, sofh.length) + "   framing\n" +
            hex(buffer.byteArray(), 0, headerLength) + "   message header\n" +
            hex(buffer.byteArray(), headerLength, block) + "   block: clientId\n" +
            hex(buffer.byteArray(), headerLength + block, length - headerLength - block) + "   name: length, text";
    }

    private static String hex(final byte[] bytes, final int offset, final int length)
    {
        final String row = BitUtil.toHex(bytes, offset, length).replaceAll("(..)(?=.)", "$1 ");
        return row + " ".repeat(Math.max(0, 23 - row.length()));
    }

    private ProtocolPage add(final String line)
    {
        page.append(line).append('\n');
        return this;
    }
}

package io.muster.replay.text;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.muster.codecs.CaptureWay;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.frame.MessageVisitor;
import io.muster.game.typed.wire.GameShape;
import io.muster.master.engine.schema1.RetiredMessage;
import io.muster.node.capture.CaptureReader;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static io.muster.node.text.PlainJson.JSON;

/**
 * Prints a message as text or as JSON, and records the user, instance, node and connection that it names. Opaque bytes
 * are printed as hexadecimal digits, or in quotes if they are text. JSON always has the digits, and the text in a
 * further field, such as {@code payloadText}. A nested message is printed as a message. Once the printer has learned
 * the types of a typed game, it prints a snapshot as {@code fields}, and a payload also as {@code input} or
 * {@code event}.
 */
public final class MessagePrinter implements MessageVisitor
{
    /** Type of bytes that are no message of the schema. */
    public static final String MALFORMED = "malformed";
    /** Type of a message of a later schema version that this build cannot decode. */
    public static final String UNKNOWN = "unknown";

    /** Messages nested deeper than this are printed as bytes. */
    private static final int DEPTH_MAX = 4;
    private static final String USER = "userId";
    private static final String INSTANCE = "instanceId";
    private static final String CONNECTION = "connectionId";
    private static final String NODE = "nodeId";
    private static final String GAME_NODE = "gameNodeId";
    private static final String NAME = "name";

    private final StringBuilder text;
    private final boolean isJson;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<String, LongHashSet> named = Map.of(USER, new LongHashSet(), INSTANCE, new LongHashSet(),
        NODE, new LongHashSet(), GAME_NODE, new LongHashSet());
    private final List<String> types = new ArrayList<>();
    private final CapturedShapes shapes = new CapturedShapes();
    private String type = "";
    private boolean isFromPlayer;
    private int depth;
    private boolean isFirst;
    private long userId;
    private long instanceId;
    private long connectionId;
    private String name;

    /** @param text receives the output. */
    public MessagePrinter(final StringBuilder text, final boolean isJson)
    {
        this.text = text;
        this.isJson = isJson;
    }

    /** Learns the types of a typed game from the present message of a capture, if it has any. */
    public void learn(final CaptureReader reader)
    {
        shapes.learn(reader);
    }

    /** True if the printer has learned that an instance is of a typed game. */
    public boolean isTyped(final long id)
    {
        return shapes.of(id) != null;
    }

    /** Prints a message that begins with its header. */
    public void print(final DirectBuffer buffer, final int offset, final int length)
    {
        print(buffer, offset, length, CaptureWay.NULL_VAL);
    }

    /** Prints a captured message. A player can send any frame, so only its inputs are read as those of a game. */
    public void print(final DirectBuffer buffer, final int offset, final int length, final CaptureWay way)
    {
        reset();
        isFromPlayer = way == CaptureWay.FROM_PLAYER;
        if (!visit(buffer, offset, length))
        {
            writeBytes(buffer, offset, length);
        }
    }

    /** Visits a message of the schema, or one that only schema 1 had. @return false if the bytes are neither. */
    private boolean visit(final DirectBuffer buffer, final int offset, final int length)
    {
        final RetiredMessage retired = RetiredMessage.of(buffer, offset, length);
        if (retired != null)
        {
            retired.visit(buffer, offset, this);
        }
        return retired != null || FRAMES.visit(buffer, offset, length, this);
    }

    /** Clears the type and the recorded ids. */
    public void reset()
    {
        type = "";
        userId = 0;
        instanceId = 0;
        connectionId = 0;
        name = "";
        named.values().forEach(LongHashSet::clear);
        types.clear();
    }

    private void writeBytes(final DirectBuffer buffer, final int offset, final int length)
    {
        final boolean isLater = length >= MessageHeaderDecoder.ENCODED_LENGTH &&
            header.wrap(buffer, offset).schemaId() == MessageHeaderDecoder.SCHEMA_ID &&
            header.version() > MessageHeaderDecoder.SCHEMA_VERSION;
        type = isLater ? UNKNOWN : MALFORMED;
        // A capture has only the header of a refused frame, which may have been whole, but above a rate limit.
        final String refused = isFromPlayer && !isLater && length == MessageHeaderDecoder.ENCODED_LENGTH &&
            header.schemaId() == MessageHeaderDecoder.SCHEMA_ID ? FRAMES.nameOf(header.templateId()) : null;
        text.append(isJson ? "{\"type\":\"" + type + "\"" : refused == null ? type : "refused " + refused);
        isFirst = false;
        if (isJson && refused != null)
        {
            text.append(",\"refused\":\"").append(refused).append('"');
        }
        if (isLater)
        {
            begin("templateId");
            text.append(header.templateId());
            begin("version");
            text.append(header.version());
        }
        text.append(isJson ? ",\"bytes\":\"" : isLater ? " bytes=" : length > 0 ? " " : "")
            .append(HexFormat.of().formatHex(bytes(buffer, offset, length))).append(isJson ? "\"}" : "");
    }

    /** Type of the last message: its name, {@link #MALFORMED} or {@link #UNKNOWN}. */
    public String type()
    {
        return type;
    }

    /** True if the message has a type, or carries a message of that type, as UserRequest carries Create. */
    public boolean contains(final String messageName)
    {
        return types.contains(messageName);
    }

    /** True if the message names this user by id, also in a group. */
    public boolean namesUser(final long id)
    {
        return named.get(USER).contains(id);
    }

    /** True if the message names this instance. */
    public boolean namesInstance(final long id)
    {
        return named.get(INSTANCE).contains(id);
    }

    /** True if the message names this node. */
    public boolean namesNode(final int id)
    {
        return named.get(NODE).contains(id) || named.get(GAME_NODE).contains(id);
    }

    /** The last user id in the message, or 0. */
    public long userId()
    {
        return userId;
    }

    /** The last instance id in the message, or 0. */
    public long instanceId()
    {
        return instanceId;
    }

    /** The last connection id in the message, or 0. */
    public long connectionId()
    {
        return connectionId;
    }

    /** The player's name in the message, or empty. */
    public String name()
    {
        return name;
    }

    @Override
    public void onMessage(final String messageName)
    {
        isFirst = false;
        type = depth == 0 ? messageName : type;
        types.add(messageName);
        text.append(isJson ? "{\"type\":\"" : "").append(messageName).append(isJson ? "\"" : "");
    }

    @Override
    public void onMessageEnd()
    {
        text.append(isJson ? "}" : "");
    }

    @Override
    public void onNumber(final String field, final long value)
    {
        begin(field);
        text.append(value);
        note(field, value);
    }

    private void note(final String field, final long value)
    {
        final LongHashSet ids = named.get(field);
        if (ids != null)
        {
            ids.add(value);
        }
        switch (field)
        {
            case USER -> userId = value;
            case INSTANCE -> instanceId = value;
            case CONNECTION -> connectionId = value;
            default ->
            {
            }
        }
    }

    @Override
    public void onUnsigned(final String field, final long value)
    {
        begin(field);
        text.append(Long.toUnsignedString(value));
    }

    @Override
    public void onDecimal(final String field, final double value)
    {
        begin(field);
        if (Double.isFinite(value))
        {
            text.append(value);
        }
        else
        {
            printQuoted(Double.toString(value));
        }
    }

    @Override
    public void onKeyword(final String field, final long value)
    {
        if (value == Keyword.NONE || Keyword.isKeyword(value))
        {
            begin(field);
            printQuoted(Keyword.text(value));
        }
        else
        {
            onUnsigned(field, value);
        }
    }

    @Override
    public void onChoice(final String field, final String choice, final long value)
    {
        begin(field);
        if (choice == null)
        {
            text.append(value);
        }
        else
        {
            printQuoted(choice);
        }
    }

    @Override
    public void onText(final String field, final DirectBuffer buffer, final int index, final int length)
    {
        begin(field);
        final String words = new String(bytes(buffer, index, length), StandardCharsets.UTF_8);
        name = NAME.equals(field) ? words : name;
        printQuoted(words);
    }

    @Override
    public void onBytes(final String field, final DirectBuffer buffer, final int index, final int length)
    {
        final byte[] bytes = bytes(buffer, index, length);
        final String words = new String(bytes, StandardCharsets.UTF_8);
        final boolean isText = isText(bytes, words);
        final Map<String, Object> fields = !isFromPlayer && type.equals("GameState") && field.equals("state") ?
            shapes.fieldsOf(instanceId, bytes) : null;
        if (fields != null)
        {
            begin("fields");
            text.append(JSON.valueToTree(fields).toString());
        }
        if (isJson || !isText && fields == null)
        {
            begin(field);
            printQuoted(HexFormat.of().formatHex(bytes));
        }
        if (isText)
        {
            begin(isJson ? field + "Text" : field);
            printEscaped(words);
        }
        if (field.equals("payload") && isTyped(instanceId))
        {
            printTyped(shapes.of(instanceId), bytes);
        }
    }

    private void printTyped(final GameShape shape, final byte[] payload)
    {
        if (type.equals("Input") || type.equals("GameInput"))
        {
            printTyped("input", "arguments", TypedMessage.input(shape, payload));
            if (TypedMessage.isAck(payload))
            {
                begin("acknowledgement");
                text.append(true);
            }
        }
        else if (!isFromPlayer && (type.equals("Output") || type.equals("GameSaid")))
        {
            printTyped("event", "fields", TypedMessage.event(shape, payload));
        }
    }

    private void printTyped(final String field, final String valuesField, final TypedMessage message)
    {
        if (message == null)
        {
            return;
        }
        begin(field);
        if (isJson)
        {
            text.append(JSON.createObjectNode().put("name", message.name()).putPOJO(valuesField, message.values()));
            begin(field + "Text");
            printEscaped(message.toString());
        }
        else
        {
            text.append(message);
        }
    }

    /** True if the bytes are valid UTF-8 without control characters, except for tabs and line ends. */
    public static boolean isText(final byte[] bytes, final String decoded)
    {
        return bytes.length > 0 && Arrays.equals(bytes, decoded.getBytes(StandardCharsets.UTF_8)) &&
            decoded.chars().noneMatch((it) -> Character.isISOControl(it) && it != '\t' && it != '\n' && it != '\r');
    }

    @Override
    public void onNested(final String field, final DirectBuffer buffer, final int index, final int length)
    {
        if (depth == DEPTH_MAX ||
            !FRAMES.isWhole(buffer, index, length) && RetiredMessage.of(buffer, index, length) == null)
        {
            onBytes(field, buffer, index, length);
            return;
        }
        begin(field);
        text.append(isJson ? "" : "(");
        depth++;
        visit(buffer, index, length);
        depth--;
        text.append(isJson ? "" : ")");
        isFirst = false;
    }

    /** Hides a key, since anyone who has it can log in as that player until it expires. */
    @Override
    public void onSecret(final String field, final int length)
    {
        begin(field);
        printQuoted("hidden-" + length + "-bytes");
    }

    @Override
    public void onGroup(final String field, final int count)
    {
        begin(field);
        text.append('[');
    }

    @Override
    public void onEntry(final int index)
    {
        text.append(index > 0 ? "," : "").append(index > 0 && !isJson ? " " : "").append(isJson ? '{' : '(');
        isFirst = true;
    }

    @Override
    public void onEntryEnd()
    {
        text.append(isJson ? '}' : ')');
    }

    @Override
    public void onGroupEnd()
    {
        text.append(']');
        isFirst = false;
    }

    /** Returns a copy of a field of bytes. @param field such as {@code decoder::wrapPayload}. */
    public static byte[] bytesOf(final Consumer<DirectBuffer> field)
    {
        final DirectBuffer buffer = new UnsafeBuffer(0, 0);
        field.accept(buffer);
        return bytes(buffer, 0, buffer.capacity());
    }

    private static byte[] bytes(final DirectBuffer buffer, final int index, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(index, bytes);
        return bytes;
    }

    private void begin(final String field)
    {
        if (isJson)
        {
            text.append(isFirst ? "" : ",").append('"').append(field).append("\":");
        }
        else
        {
            text.append(isFirst ? "" : " ").append(field).append('=');
        }
        isFirst = false;
    }

    /** Prints a string. As text it is quoted only if it is empty or has special characters. */
    public void printQuoted(final String words)
    {
        final boolean isPlain = !isJson && !words.isEmpty() && words.chars().allMatch(
            (it) -> it > ' ' && it != '"' && it != '=' && it != ',' && it != '(' && it != ')' && it != 127);
        if (isPlain)
        {
            text.append(words);
            return;
        }
        printEscaped(words);
    }

    private void printEscaped(final String words)
    {
        text.append('"');
        JsonStringEncoder.getInstance().quoteAsString(words, text);
        text.append('"');
    }
}

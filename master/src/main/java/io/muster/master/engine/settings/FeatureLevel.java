package io.muster.master.engine.settings;

import io.muster.codecs.Capability;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TargetKind;
import io.muster.codecs.frame.MessageTrimmer;
import io.muster.master.engine.log.RefusalCounts;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * The feature level of the cluster: the version of the schema whose messages and records all replicas use. It is
 * replicated state. A build that knows later versions acts like one that does not, until an operator raises the level.
 * <p>
 * Entries of the log are converted to the level before they are applied, and events before they are sent. If the level
 * is the newest that this build knows, nothing is converted.
 */
public final class FeatureLevel
{
    /** The level of a log that does not name one. */
    public static final int FIRST = 4;

    /** The first level with world nodes, accounts and the store. */
    public static final int WORLD = 5;
    /** The first level with the options of rooms, spectators, and a code for each cause of a closed seat. */
    public static final int ROOMS = 5;
    /** The first level at which instances survive the silence or the loss of their node. */
    public static final int SURVIVAL = 5;

    /** The lowest level at which nodes run. The engine knows the earlier levels only to replay stored logs. */
    public static final int FLOOR = 7;

    /** The highest level that this build supports. */
    public static final int NEWEST = MessageHeaderEncoder.SCHEMA_VERSION;

    // The last value of an enum at each released level, from the first level on. A later level has all values.
    private static final int[] LAST_NODE_KINDS =
        { NodeKind.MATCH.value(), NodeKind.WORLD.value(), NodeKind.WORLD.value(), NodeKind.WORLD.value() };
    private static final int[] LAST_OPERATION_KINDS =
    {
        OperationKind.DRILL.value(), OperationKind.MOVE.value(), OperationKind.ROLLBACK.value(),
        OperationKind.ROLLBACK.value()
    };
    private static final int[] LAST_TARGET_KINDS =
        { TargetKind.INSTANCE.value(), TargetKind.GUILD.value(), TargetKind.GUILD.value(), TargetKind.GUILD.value() };
    private static final int[] LAST_CODES =
    {
        RefusalCode.USER_DETACHED.value(), 399, RefusalCode.OVERLOADED.value(), RefusalCode.RECEIPT_UNCHECKED.value()
    };

    private final ExpandableArrayBuffer entry = new ExpandableArrayBuffer();
    private final int supported;
    private int inForce = FIRST;
    private MessageTrimmer trimmer = trimmerOf(FIRST);

    /** @param supported the highest level of this build; lower than {@link #NEWEST} in simulations only. */
    FeatureLevel(final int supported)
    {
        this.supported = supported;
    }

    /** Returns an object that converts messages to a level, or null if nothing has to be converted. */
    public static MessageTrimmer trimmerOf(final int level)
    {
        return level < NEWEST ? new MessageTrimmer(FRAMES, level) : null;
    }

    void set(final int level)
    {
        if (level != inForce)
        {
            inForce = level;
            trimmer = trimmerOf(level);
        }
    }

    /** Returns the level in force. */
    public int inForce()
    {
        return inForce;
    }

    /** Returns the highest level that this build supports. */
    public int supported()
    {
        return supported;
    }

    /** True if a node with a build of this level may take part. Builds before the first level do not name theirs. */
    public boolean isSupportedBy(final int levelOfNode)
    {
        return Math.max(levelOfNode, FIRST) >= inForce;
    }

    /** True if the level in force is at least {@link #ROOMS}. */
    public boolean hasRooms()
    {
        return inForce >= ROOMS;
    }

    /** True if the level in force has a capability. */
    public boolean has(final Capability capability)
    {
        return inForce >= capability.level();
    }

    /** True if the level in force has a kind of node. Converting a message keeps the values of its enums. */
    public boolean has(final NodeKind kind)
    {
        return hasValue(kind.value(), LAST_NODE_KINDS);
    }

    /** True if the level in force has a kind of operation. */
    public boolean has(final OperationKind kind)
    {
        return hasValue(kind.value(), LAST_OPERATION_KINDS);
    }

    /** True if the level in force has a kind of target. */
    public boolean has(final TargetKind kind)
    {
        return hasValue(kind.value(), LAST_TARGET_KINDS);
    }

    /** True if the level in force has a code. */
    public boolean has(final RefusalCode code)
    {
        return hasValue(code.value(), LAST_CODES);
    }

    private boolean hasValue(final int value, final int[] lastValues)
    {
        final int index = Math.max(0, inForce - FIRST);
        return index >= lastValues.length || value <= lastValues[index];
    }

    /** Returns the code that a node has sent, or the default if that is NONE or unknown at the level in force. */
    public RefusalCode codeOf(final int sent, final RefusalCode defaultCode)
    {
        final RefusalCode code = RefusalCounts.codeOf(sent, defaultCode);
        return has(code) ? code : defaultCode;
    }

    /** True if messages must be converted. */
    public boolean isOlder()
    {
        return trimmer != null;
    }

    /** Converts an entry of the log into {@link #entry}. @return its length. */
    public int convertEntry(final DirectBuffer source, final int offset, final int length)
    {
        return trimmer.trim(source, offset, length, entry, 0);
    }

    /** Returns the entry that was converted last. */
    public DirectBuffer entry()
    {
        return entry;
    }

    /** Converts a message of this build. Both buffers begin with it, and may be the same. @return its length. */
    public int convert(final DirectBuffer message, final int length, final MutableDirectBuffer result)
    {
        return trimmer.trim(message, 0, length, result, 0);
    }

    /** Returns the length of the fixed fields of a message. @param newest its length in this build. */
    public int blockLength(final int templateId, final int newest)
    {
        return trimmer == null ? newest : FRAMES.blockLength(templateId, inForce);
    }
}

package io.muster.failover.simulation.model;

import io.muster.codecs.CommandsHeldDecoder;
import io.muster.codecs.HandOverDecoder;
import io.muster.codecs.InstanceRecordDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StartInstanceDecoder;
import io.muster.codecs.TakeOverDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.event.EventFields;
import io.muster.failover.simulation.event.EventFieldsReader;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.master.engine.Engine;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.directory.ReplyFields;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.event.EventObserver;
import io.muster.master.engine.friend.MissingBlocks;
import io.muster.master.engine.mailbox.MailboxMessage;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Accounts for the messages that the model does not predict, so that a feature needs no second copy of its rules.
 * <p>
 * Such a message still takes an event number, and room in an outbox or a mailbox, and later results of the model depend
 * on both. So a further engine applies each entry first, and its output is recorded in order. While the model applies
 * the same entry, each message that it predicts skips one recorded message, and the foreign messages in between are
 * added to its outboxes and mailboxes. The content of a predicted message is never taken from the record.
 */
final class ForeignMessages implements EventObserver
{
    /** The takeovers among the messages that were added, and that the model has yet to follow. */
    final Deque<Takeover> takeovers = new ArrayDeque<>();

    /** The engine's result of the last entry with a payload. */
    ApplyResult result;

    /** The first command of the last entry that the engine has held back. The model has no feed. */
    long heldSeq;

    private final EventFieldsReader reader = new EventFieldsReader();
    private final Deque<Output> outputs = new ArrayDeque<>();
    private final Map<Long, Long> codes = new HashMap<>();
    private final Map<Long, Long> nextIds = new HashMap<>();
    private final Map<Long, Long> versions = new HashMap<>();
    private final Map<Long, Set<List<Long>>> blocksByCommand = new HashMap<>();
    private final Map<Long, List<List<Long>>> filtersByCommand = new HashMap<>();
    private final Map<Long, List<Long>> lackingByCommand = new HashMap<>();
    private final MasterModel model;
    private final List<SeatOffer> offers = new ArrayList<>();

    /** The users that the present entry has offered, handed over or sent a reply, in that order. */
    private final List<Long> served = new ArrayList<>();
    private final List<HandOver> handOvers = new ArrayList<>();
    private final List<EventObserver> observers = new ArrayList<>();
    private final Engine engine;
    private final TableScan blocks;
    private final TableScan blockFilters;
    private final TableScan users;

    private long commandsBefore;
    private boolean isAdding;

    record SeatOffer(long command, long instanceId, long userId)
    {
    }

    /** @param userId 0 for a refusal. */
    record HandOver(long command, long userId, long transferId, long toInstanceId, long toArea)
    {
    }

    /** An instance that has changed its node. */
    record Takeover(int nodeId, long instanceId)
    {
    }

    /** A recorded message. */
    private sealed interface Output
    {
        /** Returns the number of its command in the entry, from 1 on; 0 before the first command. */
        long command();

        boolean isForeign();
    }

    /** @param foreign a copy of the event, or null if the model predicts such events. */
    private record NodeOutput(long command, int nodeId, DirectBuffer foreign) implements Output
    {
        @Override
        public boolean isForeign()
        {
            return foreign != null;
        }
    }

    /** @param frame a copy of the message, if the model follows seats. */
    private record UserOutput(
        long command, boolean isForeign, long userId, ModelMailbox.StoredMessage message, DirectBuffer frame)
        implements Output
    {
    }

    private record RemovedMailbox(long command, long userId) implements Output
    {
        @Override
        public boolean isForeign()
        {
            return true;
        }
    }

    ForeignMessages(final MasterModel model)
    {
        this.model = model;
        engine = new Engine(model.settings, 0);
        engine.observe(this);
        blocks = new TableScan(engine, "blocks");
        blockFilters = new TableScan(engine, "block-gaps");
        users = new TableScan(engine, "users");
    }

    Engine engine()
    {
        return engine;
    }

    /** Returns the version of an instance that the last entry has started, or 0. */
    long versionOf(final long instanceId)
    {
        return versions.getOrDefault(instanceId, Keyword.NONE);
    }

    void observe(final EventObserver observer)
    {
        observers.add(observer);
    }

    /** Records the output of an entry. @param payload null for a tick. */
    void record(final long timestampMs, final long position, final DirectBuffer payload)
    {
        outputs.clear();
        codes.clear();
        nextIds.clear();
        versions.clear();
        blocksByCommand.clear();
        filtersByCommand.clear();
        lackingByCommand.clear();
        offers.clear();
        served.clear();
        handOvers.clear();
        heldSeq = Long.MAX_VALUE;
        commandsBefore = engine.commandsApplied();
        if (payload == null)
        {
            engine.tick(timestampMs, position);
        }
        else
        {
            result = engine.apply(timestampMs, position, payload, 0, payload.capacity());
        }
    }

    @Override
    public void onEvent(final int nodeId, final DirectBuffer event, final int length)
    {
        if (FrameSchema.templateId(event, 0) == StartInstanceDecoder.TEMPLATE_ID)
        {
            final StartInstanceDecoder start =
                new StartInstanceDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder());
            codes.put(start.instanceId(), start.code());
            nextIds.put(start.instanceId(),
                engine.tables().get(engine.tables().indexOf(InstanceRecordDecoder.TEMPLATE_ID)).nextId());
            versions.put(start.instanceId(), start.version());
        }
        if (FrameSchema.templateId(event, 0) == OfferSeatDecoder.TEMPLATE_ID)
        {
            final OfferSeatDecoder offer =
                new OfferSeatDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder());
            recordBlocks();
            served.add(offer.userId());
            offers.add(new SeatOffer(engine.commandsApplied() - commandsBefore, offer.instanceId(), offer.userId()));
        }
        if (FrameSchema.templateId(event, 0) == HandOverDecoder.TEMPLATE_ID)
        {
            final HandOverDecoder asked =
                new HandOverDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder());
            served.add(asked.userId());
            handOvers.add(new HandOver(engine.commandsApplied() - commandsBefore,
                asked.code() == RefusalCode.NONE ? asked.userId() : 0, asked.transferId(), asked.toInstanceId(),
                asked.toArea()));
        }
        if (FrameSchema.templateId(event, 0) == CommandsHeldDecoder.TEMPLATE_ID)
        {
            heldSeq = new CommandsHeldDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder()).commandSeq();
        }
        observers.forEach((observer) -> observer.onEvent(nodeId, event, length));
        UnsafeBuffer copy = null;
        final int templateId = FrameSchema.templateId(event, 0);
        if (!EventFieldsReader.isKnownEvent(templateId) || model.followed != null && FollowedSeats.isEvent(templateId))
        {
            copy = new UnsafeBuffer(new byte[length]);
            copy.putBytes(0, event, 0, length);
            if (model.featureLevel < FeatureLevel.NEWEST)
            {
                copy.wrap(copy, 0, FeatureLevel.trimmerOf(model.featureLevel).trim(event, 0, length, copy, 0));
            }
        }
        outputs.add(new NodeOutput(engine.commandsApplied() - commandsBefore, nodeId, copy));
    }

    @Override
    public void onUserMessage(final long userId, final MailboxMessage message)
    {
        recordBlocks();
        observers.forEach((observer) -> observer.onUserMessage(userId, message));
        served.add(message.requestSeq() == 0 ? 0 : userId);
        final boolean isForeign = model.followed != null ||
            !EventFieldsReader.isKnownUserMessage(FrameSchema.templateId(message.buffer(), 0));
        UnsafeBuffer copy = null;
        if (model.followed != null)
        {
            copy = new UnsafeBuffer(new byte[message.length()]);
            copy.putBytes(0, message.buffer(), 0, message.length());
        }
        final EventFields event = reader.read(userId, message.eventSeq(), message.requestSeq(), message.buffer());
        outputs.add(new UserOutput(engine.commandsApplied() - commandsBefore, isForeign, userId,
            new ModelMailbox.StoredMessage(
                event, message.eventSeq(), message.requestSeq(), message.topic(), message.length()), copy));
    }

    /** A model that follows seats adds all messages of a removal before it removes the user. */
    @Override
    public void onMailboxRemoved(final long userId)
    {
        if (model.followed != null)
        {
            outputs.add(new RemovedMailbox(engine.commandsApplied() - commandsBefore, userId));
        }
    }

    /** A later command of the same entry may change the blocks, so they are read when a request has its result. */
    private void recordBlocks()
    {
        if (model.followed != null)
        {
            return;
        }
        blocksByCommand.computeIfAbsent(engine.commandsApplied() - commandsBefore,
            (command) -> Set.copyOf(blocks.rows("account", "blocked")));
        filtersByCommand.computeIfAbsent(engine.commandsApplied() - commandsBefore,
            (command) -> blockFilters.rows("id", "filter"));
        lackingByCommand.computeIfAbsent(engine.commandsApplied() - commandsBefore,
            (command) -> users.rows("id", UserFields.REPLY_SEAT.name()).stream()
            .filter((row) -> (row.get(1) & ReplyFields.LACKS_BLOCKS) != 0).map((row) -> row.get(0)).toList());
    }

    /** True if the master had neither the blocks of a user nor their filter at the present request for a seat. */
    boolean lacksBlocks(final ModelUser user)
    {
        return lackingByCommand.getOrDefault(model.commands, List.of()).contains(user.id) &&
            filtersByCommand.get(model.commands).stream().noneMatch((row) -> row.get(0) == user.accountId);
    }

    /** True if one user's account had blocked another's at the present request for a seat. */
    boolean hasBlocked(final ModelUser user, final ModelUser other)
    {
        return blocksByCommand.getOrDefault(model.commands, Set.of())
            .contains(List.of(user.accountId, other.accountId)) ||
            other.accountId != 0 && filtersByCommand.getOrDefault(model.commands, List.of()).stream()
            .anyMatch((row) -> row.get(0) == user.accountId && MissingBlocks.matches(row.get(1), other.accountId));
    }

    /** Returns the random code of a room that the present entry has created, or 0. */
    long codeOf(final long instanceId)
    {
        return codes.getOrDefault(instanceId, 0L);
    }

    /** Returns the id that follows the random gap behind a room that the present entry has created. */
    long nextIdAfter(final long instanceId)
    {
        return nextIds.get(instanceId);
    }

    /** Returns the seats that the present command has offered. */
    List<SeatOffer> offers()
    {
        return offers.stream().filter((offer) -> offer.command == model.commands).toList();
    }

    /** Returns the request of the present command to hand a user over, or null. */
    HandOver handOverOf(final long userId)
    {
        return handOvers.stream().filter((it) -> it.command == model.commands && it.userId == userId).findFirst()
            .orElse(null);
    }

    List<Long> served()
    {
        return served;
    }

    /** Skips the recorded message that the model has just predicted. */
    void onPredicted()
    {
        outputs.poll();
    }

    /** Adds the foreign messages that come before the next predicted message of the present command. */
    void catchUp()
    {
        addWhile(Output::isForeign);
    }

    /**
     * Adds the foreign messages that a node was sent before it goes down in the same entry. Its NodeDown replaces them,
     * but they have taken event numbers. Later messages wait, since the node's users are detached first.
     */
    void catchUpBeforeDown(final int nodeId)
    {
        addWhile((next) -> next.isForeign() &&
            outputs.stream().filter((it) -> it instanceof NodeOutput event && event.nodeId == nodeId).count() > 1);
    }

    /** Adds the messages of a command or request that the model does not know, also refusals of the request. */
    void passOver()
    {
        addWhile((output) -> output.isForeign() || output instanceof UserOutput);
    }

    /** Like {@link #passOver}, but only until a condition holds. */
    void passOverUntil(final BooleanSupplier isDone)
    {
        addWhile((output) -> !isDone.getAsBoolean() && (output.isForeign() || output instanceof UserOutput));
    }

    private void addWhile(final Predicate<Output> condition)
    {
        // A mailbox sends the message that is added to it, and sending catches up.
        if (!isAdding)
        {
            isAdding = true;
            while (!outputs.isEmpty() && outputs.peek().command() <= model.commands && condition.test(outputs.peek()))
            {
                add(outputs.poll());
            }
            isAdding = false;
        }
    }

    private void add(final Output output)
    {
        if (output instanceof NodeOutput event)
        {
            if (FrameSchema.templateId(event.foreign, 0) == TakeOverDecoder.TEMPLATE_ID)
            {
                takeovers.add(new Takeover(event.nodeId,
                    new TakeOverDecoder().wrapAndApplyHeader(event.foreign, 0, new MessageHeaderDecoder())
                    .instanceId()));
            }
            model.events.addForeign(
                model.nodes.get(event.nodeId), reader.read(event.foreign, 0), event.foreign.capacity());
            if (model.followed != null)
            {
                model.followed.onEvent(model.nodes.get(event.nodeId), event.foreign);
            }
        }
        else if (output instanceof RemovedMailbox removed && model.users.containsKey(removed.userId))
        {
            model.users.get(removed.userId).mailbox.acknowledge(Long.MAX_VALUE);
        }
        else if (output instanceof UserOutput message && model.users.containsKey(message.userId))
        {
            model.users.get(message.userId).mailbox.addForeign(message.message);
            if (model.followed != null)
            {
                model.followed.onMessage(model.users.get(message.userId), message.frame);
            }
        }
    }
}

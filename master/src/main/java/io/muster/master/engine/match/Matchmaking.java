package io.muster.master.engine.match;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeQueueDecoder;
import io.muster.codecs.ChangeRangesDecoder;
import io.muster.codecs.CommandPartDecoder;
import io.muster.codecs.EndTicketDecoder;
import io.muster.codecs.MatchCommandAppliedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.PlaceMatchDecoder;
import io.muster.codecs.PutQueueDecoder;
import io.muster.codecs.QueueState;
import io.muster.codecs.ReadQueueDecoder;
import io.muster.codecs.ReadResultsDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportResultDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.StoreTicketDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.StoredBytes;
import io.muster.master.engine.directory.StoredBytes.BytesPurpose;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.feature.SeatFeature;
import io.muster.master.engine.friend.Blocks;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.seat.Placement;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.seat.SeatGroups;
import io.muster.master.engine.stream.ResultEvents;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.function.LongSupplier;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * The master's part of matchmaking. It applies the commands about queues, tickets, matches and results, and follows
 * the seats of matched players through the notifications of a {@link Feature}.
 */
public final class Matchmaking implements SeatFeature
{
    private static final Flow COMMANDS = Flow.of("match>master");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PlaceMatchDecoder placeMatch = new PlaceMatchDecoder();
    private final PutQueueDecoder putQueue = new PutQueueDecoder();
    private final MatchCommandAppliedEncoder applied = new MatchCommandAppliedEncoder();
    private final ExpandableArrayBuffer joined = new ExpandableArrayBuffer();
    private final UnsafeBuffer part = new UnsafeBuffer(0, 0);
    private final InstanceDirectory instances;
    private final OutboxWriter outboxes;
    private final RefusalCounts refusals;
    private final StoredBytes bytes;
    private final QueueDirectory queues;
    private final QueueCommands queueCommands;
    private final StoredTickets storedTickets;
    private final TicketEpochs tickets;
    private final MatchDirectory matches;
    private final ResultLog results;
    private final StreamedResults streamedResults;
    private final MatchPlacer placer;
    private final SeatAssigner seats;
    private final UserDirectory users;
    private final SeatGroups groups;

    /**
     * @param directories receives the tables of matchmaking.
     * @param resultIds   returns the id for the next result with an account.
     */
    public Matchmaking(
        final Directories directories,
        final Events events,
        final Placement placement,
        final SeatAssigner seats,
        final Blocks blocks,
        final LogClock clock,
        final LongSupplier resultIds,
        final ResultEvents resultEvents)
    {
        instances = directories.instances();
        outboxes = events.outboxes();
        refusals = events.refusals();
        bytes = directories.bytes();
        queues = new QueueDirectory(directories, bytes, outboxes, clock);
        queueCommands = new QueueCommands(queues, directories.nodes());
        storedTickets = new StoredTickets(directories, bytes, outboxes);
        tickets = new TicketEpochs(directories, queues, storedTickets, seats, events);
        matches = new MatchDirectory(directories, bytes, outboxes, clock);
        results = new ResultLog(directories, outboxes, resultIds);
        streamedResults = new StreamedResults(directories, resultEvents, queues);
        placer = new MatchPlacer(
            directories, tickets, matches, placement, seats, blocks, events.games(), clock);
        groups = seats.groups();
        users = directories.users();
        this.seats = seats;
    }

    /** Sets the parties, before the engine applies anything. */
    public void serve(final QueuedParties parties)
    {
        tickets.serve(parties);
    }

    /** True if a queue exists, open or paused. */
    public boolean hasQueue(final long queue)
    {
        return queues.stateOf(queue) != QueueState.DELETED;
    }

    /** True if a queue is known to create instances of a game. */
    public boolean hasQueueOf(final long typeHead, final long typeTail)
    {
        return queues.hasGame(typeHead, typeTail);
    }

    /** Returns the number of queues that can be added; {@link Integer#MAX_VALUE} if this one exists. */
    public int roomFor(final PutQueueDecoder definition)
    {
        return hasQueue(definition.queue()) ? Integer.MAX_VALUE : queues.room();
    }

    /** Defines a queue for a version of the games. An equal definition leaves the waiting tickets alone. */
    public void define(final PutQueueDecoder definition)
    {
        queueCommands.defineIfChanged(definition);
    }

    /** Deletes a queue, if it exists. */
    public void delete(final long queue)
    {
        queueCommands.change(queue, QueueState.DELETED);
    }

    /**
     * Ends any ticket that a user without a seat may have. A match that has come first keeps the user: a ticket has
     * only one outcome. If the user waits with its party and that match fails, then the ticket ends.
     */
    public void endTicket(final int user, final long ticketId, final RefusalCode code)
    {
        if (tickets.isBeingPlaced(user))
        {
            groups.cancel(user);
            seats.journeys().cancelTicket(user);
        }
        else
        {
            tickets.end(user, ticketId, code, CauseText.NONE);
        }
    }

    /** True unless a user has a seat that excludes a ticket. */
    public boolean mayHaveTicket(final int user)
    {
        return tickets.mayHaveTicket(user);
    }

    /** True if the game of a matched instance has reported its result. */
    public boolean hasResult(final int instance)
    {
        return matches.hasResult(instances.id(instance));
    }

    /**
     * Handles a player whose journey to a match has failed, before its seat there is freed. Only the ticket of a player
     * that is at fault ends, since that player would spoil the next match too. All other tickets wait again.
     *
     * @param isAtFault   true if a game has kept or declined the player, or the player has not replied.
     * @param isCancelled true if the ticket was cancelled during the journey.
     */
    public void onJourneyFailed(
        final int user,
        final long instanceId,
        final boolean isAtFault,
        final boolean isCancelled,
        final RefusalCode code,
        final DirectBuffer text)
    {
        if (isAtFault && (users.instanceId(user) != instanceId || onDeclined(user, instanceId, code)))
        {
            tickets.end(user, 0, code, text);
        }
        else if (isCancelled)
        {
            tickets.end(user, 0, RefusalCode.TICKET_CANCELLED, CauseText.NONE);
        }
        tickets.onReturned(user);
        matches.onNotArrived(user, instanceId);
    }

    @Override
    public void tick()
    {
        queueCommands.tick();
        matches.tick();
    }

    @Override
    public void onNodeRegistered(final Node node)
    {
        if (routesTickets(node))
        {
            queues.announceTo(node);
        }
    }

    private static boolean routesTickets(final Node node)
    {
        return switch (node.kind())
        {
            case SESSION, MATCH -> true;
            case GAME, WORLD, SBE_UNKNOWN, NULL_VAL -> false;
        };
    }

    @Override
    public void onNodeLost(final Node node)
    {
        if (QueueCommands.runsQueues(node))
        {
            bytes.remove(BytesPurpose.COMMAND, node.nodeId());
            queueCommands.onNodeLost(node);
        }
    }

    @Override
    public void onUserEntered(final int user)
    {
        storedTickets.send(user);
    }

    @Override
    public void onUserRemoved(final int user)
    {
        storedTickets.remove(user);
    }

    @Override
    public void onSeated(final int user)
    {
        tickets.onSeated(user);
    }

    @Override
    public void onSeatRefused(
        final int user, final int instance, final SeatReason reason, final RefusalCode code, final DirectBuffer text)
    {
        if (isMatched(instance) && !seats.hasLastOffer(user))
        {
            if (reason == SeatReason.REMOVED_BY_GAME && onDeclined(user, instances.id(instance), code))
            {
                tickets.end(user, 0, code, text);
            }
            else if (groups.isCancelled(user))
            {
                tickets.end(user, 0, RefusalCode.TICKET_CANCELLED, CauseText.NONE);
            }
            tickets.onReturned(user);
        }
    }

    /**
     * A player that a running game declines waits for another match. A player that a new game declines would spoil
     * every further match. So would a player that the game node declines with a reason of its own, such as a store that
     * is away. A game that has just locked or ended has nothing against the player, and the master learns that soon.
     *
     * @return true if the ticket must end.
     */
    private boolean onDeclined(final int user, final long instanceId, final RefusalCode code)
    {
        if (code == RefusalCode.SEAT_DECLINED && matches.wasOpen(instanceId))
        {
            matches.onDeclined(user);
            return false;
        }
        return !takesNobody(code) || !matches.wasOpen(instanceId);
    }

    private static boolean takesNobody(final RefusalCode code)
    {
        return code == RefusalCode.INSTANCE_LOCKED || code == RefusalCode.INSTANCE_ENDED ||
            code == RefusalCode.INSTANCE_CLOSED || code == RefusalCode.GAME_FAILED;
    }

    @Override
    public void onAdmissionChanged(final int instance)
    {
        if (isMatched(instance))
        {
            matches.onAdmissionChanged(instances.id(instance));
        }
    }

    @Override
    public void onUnseated(final int user, final int instance)
    {
        if (isMatched(instance))
        {
            matches.onLeave(user);
        }
    }

    @Override
    public void onInstanceClosed(final int instance)
    {
        if (isMatched(instance))
        {
            matches.close(instances.id(instance));
        }
    }

    private boolean isMatched(final int instance)
    {
        return instances.matchId(instance) != 0;
    }

    public void on(final Node from, final PlaceMatchDecoder command)
    {
        final RefusalCode refusal = placer.on(command, queues.stateOf(command.queue()));
        if (refusal == RefusalCode.NONE)
        {
            queues.setGame(
                command.queue(), command.buffer(), command.offset() + PlaceMatchDecoder.gameTypeEncodingOffset());
        }
        reply(from, command.matchId(), refusal);
    }

    public void on(final Node from, final PutQueueDecoder command)
    {
        reply(from, command.commandId(), queueCommands.on(command));
    }

    public void on(final Node from, final ChangeQueueDecoder command)
    {
        reply(from, command.commandId(), queueCommands.on(command));
    }

    public void on(final Node from, final ChangeRangesDecoder command)
    {
        reply(from, command.commandId(), queueCommands.on(from, command));
    }

    public void on(final Node from, final ReadQueueDecoder command)
    {
        queueCommands.on(from, command);
        matches.republish(command.queue());
    }

    public void on(final Node from, final ReadResultsDecoder command)
    {
        results.on(from, command);
    }

    public void on(final Node from, final EndTicketDecoder command)
    {
        tickets.on(from, command);
    }

    public void on(final StoreTicketDecoder command)
    {
        tickets.on(command);
    }

    public void on(final Node from, final ReportResultDecoder command)
    {
        matches.on(from, command, results, streamedResults);
    }

    /** If a part finds no room, the earlier ones are dropped too, and the command is refused. */
    public void on(final Node from, final CommandPartDecoder command)
    {
        command.wrapPart(part);
        if (!bytes.append(BytesPurpose.COMMAND, from.nodeId(), part, part.capacity()))
        {
            bytes.remove(BytesPurpose.COMMAND, from.nodeId());
        }
        if (command.isLast() == BooleanType.TRUE)
        {
            final DirectBuffer stored = bytes.read(BytesPurpose.COMMAND, from.nodeId());
            joined.putBytes(0, stored, 0, stored.capacity());
            bytes.remove(BytesPurpose.COMMAND, from.nodeId());
            if (isWhole(command.commandId(), stored.capacity()))
            {
                applyJoined(from);
            }
            else
            {
                reply(from, command.commandId(), RefusalCode.FRAME_MALFORMED);
            }
        }
    }

    private boolean isWhole(final long commandId, final int length)
    {
        return FRAMES.check(COMMANDS, joined, 0, length) == RefusalCode.NONE &&
            (FrameSchema.templateId(joined, 0) == PlaceMatchDecoder.TEMPLATE_ID || FrameSchema.templateId(joined,
            0) == PutQueueDecoder.TEMPLATE_ID) && joined.getLong(MessageHeaderDecoder.ENCODED_LENGTH,
            ByteOrder.LITTLE_ENDIAN) == commandId;
    }

    private void applyJoined(final Node from)
    {
        if (FrameSchema.templateId(joined, 0) == PlaceMatchDecoder.TEMPLATE_ID)
        {
            on(from, placeMatch.wrapAndApplyHeader(joined, 0, header));
        }
        else
        {
            on(from, putQueue.wrapAndApplyHeader(joined, 0, header));
        }
    }

    private void reply(final Node to, final long commandId, final RefusalCode code)
    {
        final int count = Math.min(placer.refused().size(), MatchCommandAppliedEncoder.RefusedEncoder.countMaxValue());
        final MatchCommandAppliedEncoder.RefusedEncoder refused = applied.wrapAndApplyHeader(outboxes.scratch(), 0,
            outboxes.header()).commandId(commandId).code(code).refusedCount(count);
        for (int i = 0; i < count; i++)
        {
            refused.next().userId(placer.refused().getLong(i));
        }
        placer.refused().clear();
        outboxes.send(to, applied.limit());
        if (code != RefusalCode.NONE)
        {
            refusals.count(code);
        }
    }
}

package io.muster.master.engine.match;

import io.muster.codecs.BackfillSeatEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.MatchRecordDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.PlaceMatchDecoder;
import io.muster.codecs.ReportResultDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.StoredBytes;
import io.muster.master.engine.directory.StoredBytes.BytesPurpose;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.outbox.Outbox;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The instances that were created for matches, with their rosters. For backfill it sends the players of an instance
 * with free seats to all match nodes. Its generation lets only one of them fill it.
 * <p>
 * From feature level 5 a roster keeps its former players: those that have left, so that they are rated, and those that
 * the game has declined. Backfill skips both.
 */
final class MatchDirectory
{
    private static final TableDefinition MATCHES =
        new TableDefinition("matches", MatchRecordDecoder.TEMPLATE_ID, MatchRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.INSTANCES_MAX)
            .recordBytes(72)
            .firstLevel(4);
    private static final Field ID = MATCHES.id("id", MatchRecordDecoder.instanceIdEncodingOffset(), Long.BYTES);
    private static final Field QUEUE = MATCHES.keyword("queue", MatchRecordDecoder.queueEncodingOffset());
    private static final Field GENERATION =
        MATCHES.internal("generation", MatchRecordDecoder.generationEncodingOffset(), Long.BYTES);
    private static final Field SINCE_MS = MATCHES.internal("since-ms", MatchRecordDecoder.sinceMsEncodingOffset(),
        Long.BYTES);
    private static final Field IS_CHANGED = MATCHES.internal("changed", MatchRecordDecoder.isChangedEncodingOffset(),
        Byte.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field IS_BACKFILLED =
        MATCHES.flag("backfill", MatchRecordDecoder.isBackfilledEncodingOffset());
    private static final Field HAS_RESULT = MATCHES.flag("result", MatchRecordDecoder.hasResultEncodingOffset());
    private static final Field IS_OPEN = MATCHES.flag("open", MatchRecordDecoder.isOpenEncodingOffset());

    private static final DirectBuffer NO_ATTRIBUTES = new UnsafeBuffer(new byte[0]);
    /** Upper limit of the room that the event about a former player takes in an outbox. */
    private static final int FORMER_BYTES_MAX = 160;

    private final BackfillSeatEncoder backfill = new BackfillSeatEncoder();
    private final Directories directories;
    private final StoredBytes bytes;
    private final OutboxWriter outboxes;
    private final LogClock clock;
    private final Table table;
    private final Table rosterTable;
    private final Slab matches;
    private final Slab rosters;
    private final GroupIndex byChanged;
    private final GroupIndex byInstance;

    MatchDirectory(final Directories directories, final StoredBytes bytes, final OutboxWriter outboxes,
        final LogClock clock)
    {
        this.directories = directories;
        this.bytes = bytes;
        this.outboxes = outboxes;
        this.clock = clock;
        table = directories.tables().add(MATCHES);
        rosterTable = directories.tables().add(RosterFields.ROSTERS);
        matches = table.slab();
        rosters = rosterTable.slab();
        byChanged = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, IS_CHANGED);
        byInstance = (GroupIndex)rosterTable.index(IndexDefinition.Kind.GROUP, RosterFields.INSTANCE);
    }

    boolean hasRoomFor(final int players)
    {
        return rosters.count() + players <= rosters.recordsMax();
    }

    /** True if an instance wants players, and has not changed since a generation. */
    boolean mayFill(final long instanceId, final long generation)
    {
        final int match = table.find(instanceId);
        return match != Slab.NONE && wantsPlayers(match) && matches.get(match, GENERATION) == generation;
    }

    private boolean wantsPlayers(final int match)
    {
        return matches.get(match, IS_BACKFILLED) != 0 &&
            directories.rooms().takesPlayers(directories.instances().byId(matches.get(match, ID)));
    }

    /** Pauses or continues the backfill of an instance that was locked or unlocked, or whose game is over. */
    void onAdmissionChanged(final long instanceId)
    {
        onChanged(table.find(instanceId));
    }

    void open(final long instanceId, final PlaceMatchDecoder command, final DirectBuffer region)
    {
        final int match = table.allocate();
        final boolean isBackfilled = command.isBackfilled() == BooleanType.TRUE &&
            bytes.append(BytesPurpose.REGION, instanceId, region, region.capacity());
        matches.put(match, ID, instanceId);
        matches.put(match, QUEUE, command.queue());
        matches.put(match, IS_BACKFILLED, isBackfilled ? 1 : 0);
        table.link(match);
    }

    /** Adds a user for which a seat is reserved. */
    void addPlayer(final int user, final long instanceId, final int seat, final PlaceMatchDecoder.PlayersDecoder player,
        final DirectBuffer attributes)
    {
        final UserDirectory users = directories.users();
        final int match = table.find(instanceId);
        if (!keepsFormerPlayers())
        {
            removePlayer(playerAt(instanceId, seat));
        }
        final int row = rosterTable.allocate();
        final long rowId = rosterTable.takeId();
        rosters.put(row, RosterFields.ID, rowId);
        rosters.put(row, RosterFields.INSTANCE, instanceId);
        rosters.put(row, RosterFields.USER, users.id(user));
        RosterFields.putOwner(rosters, row, UserFields.ratingKey(users, user), users.accountId(user));
        if (directories.settings().level().has(Capability.CLIENT_TAGS))
        {
            rosters.put(row, RosterFields.CLIENT_TAG, UserFields.clientTag(users, user));
        }
        rosters.put(row, RosterFields.SEAT, seat);
        rosters.put(row, RosterFields.TEAM, player.team());
        rosters.put(row, RosterFields.RULE_TEAM, player.ruleTeam());
        if (keepsFormerPlayers() && matches.get(match, SINCE_MS) != 0)
        {
            removePlayer(formerPlayerToForget(instanceId, row));
        }
        rosterTable.link(row);
        if (matches.get(match, IS_BACKFILLED) != 0 && !bytes.append(BytesPurpose.ATTRIBUTES, rowId, attributes,
            attributes.capacity()))
        {
            matches.put(match, IS_BACKFILLED, 0);
        }
        onChanged(match);
    }

    private boolean keepsFormerPlayers()
    {
        return directories.settings().level().hasRooms();
    }

    /**
     * Returns an earlier row of a new player, or else the first former player if there is no room, or NONE. Former
     * players must not take the last rows of the table from new matches.
     */
    private int formerPlayerToForget(final long instanceId, final int newRow)
    {
        int first = Slab.NONE;
        int count = 0;
        for (int row = byInstance.first(instanceId); row != Slab.NONE; row = byInstance.next(row), count++)
        {
            if (isFormer(row) && RosterFields.isSamePlayer(rosters, row, newRow))
            {
                return row;
            }
            first = first == Slab.NONE && isFormer(row) ? row : first;
        }
        final boolean isTableShort = rosters.count() > rosters.recordsMax() - rosters.recordsMax() / 10;
        return count >= RosterFields.PLAYERS_MAX || isTableShort ? first : Slab.NONE;
    }

    private boolean isFormer(final int row)
    {
        return rosters.get(row, RosterFields.HAS_LEFT) != 0;
    }

    /** Returns the row of a user that has a seat or waits for it, or NONE if the user is a former player already. */
    private int rowOf(final int user, final long instanceId)
    {
        final UserDirectory users = directories.users();
        int row = byInstance.first(instanceId);
        while (row != Slab.NONE && (rosters.get(row, RosterFields.USER) != users.id(user) || isFormer(row)))
        {
            row = byInstance.next(row);
        }
        return row;
    }

    private int playerAt(final long instanceId, final int seat)
    {
        int row = byInstance.first(instanceId);
        while (row != Slab.NONE && rosters.get(row, RosterFields.SEAT) != seat)
        {
            row = byInstance.next(row);
        }
        return row;
    }

    private void removePlayer(final int row)
    {
        if (row != Slab.NONE)
        {
            bytes.remove(BytesPurpose.ATTRIBUTES, rosters.get(row, RosterFields.ID));
            rosterTable.remove(row);
        }
    }

    /** A user of a matched instance is about to lose its seat. Only those that had it are rated. */
    void onLeave(final int user)
    {
        final UserDirectory users = directories.users();
        final int row = rowOf(user, directories.users().instanceId(user));
        if (row != Slab.NONE && users.isSeated(user))
        {
            becomeFormer(row);
        }
        else
        {
            removePlayer(row);
        }
        onChanged(table.find(users.instanceId(user)));
    }

    /** Forgets a user whose journey to a matched instance has failed. */
    void onNotArrived(final int user, final long instanceId)
    {
        removePlayer(rowOf(user, instanceId));
        onChanged(table.find(instanceId));
    }

    boolean hasResult(final long instanceId)
    {
        return matches.get(table.find(instanceId), HAS_RESULT) != 0;
    }

    /** A running game has declined a user. Before feature level 5 that ends the backfill for all players. */
    void onDeclined(final int user)
    {
        if (keepsFormerPlayers())
        {
            final int row = rowOf(user, directories.users().instanceId(user));
            rosters.put(row, RosterFields.SEAT, RosterFields.NO_SEAT);
            becomeFormer(row);
        }
        else
        {
            endBackfill(directories.users().instanceId(user));
        }
    }

    private void becomeFormer(final int row)
    {
        rosters.put(row, RosterFields.HAS_LEFT, 1);
        if (keepsFormerPlayers())
        {
            bytes.remove(BytesPurpose.ATTRIBUTES, rosters.get(row, RosterFields.ID));
        }
    }

    /** Ends the backfill of an instance, since its game takes no more players. */
    private void endBackfill(final long instanceId)
    {
        final int match = table.find(instanceId);
        matches.put(match, IS_BACKFILLED, 0);
        for (int row = byInstance.first(instanceId); row != Slab.NONE; row = byInstance.next(row))
        {
            bytes.remove(BytesPurpose.ATTRIBUTES, rosters.get(row, RosterFields.ID));
        }
        onChanged(match);
    }

    /** True if an instance has ever asked for further players. */
    boolean wasOpen(final long instanceId)
    {
        return matches.get(table.find(instanceId), SINCE_MS) != 0;
    }

    private void onChanged(final int match)
    {
        matches.put(match, GENERATION, matches.get(match, GENERATION) + 1);
        table.put(match, IS_CHANGED, matches.get(match, IS_BACKFILLED) | matches.get(match, IS_OPEN));
    }

    void close(final long instanceId)
    {
        final int match = table.find(instanceId);
        publishClosed(match);
        while (byInstance.first(instanceId) != Slab.NONE)
        {
            removePlayer(byInstance.first(instanceId));
        }
        bytes.remove(BytesPurpose.REGION, instanceId);
        table.remove(match);
    }

    /** Records the first result of a matched instance. The result of a room goes only to the event stream. */
    void on(final Node from, final ReportResultDecoder command, final ResultLog results, final StreamedResults stream)
    {
        final long instanceId = command.instanceId();
        final int match = table.find(instanceId);
        final InstanceDirectory instances = directories.instances();
        if (match == Slab.NONE)
        {
            stream.addRoom(from, command);
        }
        else if (matches.get(match, HAS_RESULT) == 0 &&
            instances.nodeId(instances.byId(instanceId)) == from.nodeId())
        {
            matches.put(match, HAS_RESULT, 1);
            endBackfill(instanceId);
            final long resultId = results.add(matches.get(match, QUEUE), command, rosters, byInstance);
            stream.addMatch(matches.get(match, QUEUE), resultId, command, rosters, byInstance);
        }
    }

    /** Sends the open instances of a queue again, since a match node has loaded it. */
    void republish(final long queue)
    {
        for (int match = matches.next(0); match != Slab.NONE; match = matches.next(match + 1))
        {
            if (matches.get(match, QUEUE) == queue && matches.get(match, IS_OPEN) != 0)
            {
                table.put(match, IS_CHANGED, 1);
            }
        }
    }

    /** Publishes changed instances while the outboxes of the match nodes have room. */
    void tick()
    {
        for (int match = byChanged.first(1); match != Slab.NONE && areMatchNodesResponsive();
            match = byChanged.first(1))
        {
            table.put(match, IS_CHANGED, 0);
            final int instance = directories.instances().byId(matches.get(match, ID));
            if (!wantsPlayers(match) || directories.instances().isFull(instance) || !fitsOutboxes(instance))
            {
                publishClosed(match);
            }
            else
            {
                publishOpen(match, instance);
            }
        }
    }

    /** All players are sent at once, into outboxes that may be half full. */
    private boolean fitsOutboxes(final int instance)
    {
        int length = directories.instances().seatsTakenCount(instance) * Outbox.MESSAGE_BYTES_MAX;
        for (int row = byInstance.first(directories.instances().id(instance)); row != Slab.NONE;
            row = byInstance.next(row))
        {
            length += keepsFormerPlayers() && isFormer(row) ? FORMER_BYTES_MAX : 0;
        }
        return length < directories.settings().inForce().outboxBytesMax() / 3;
    }

    private boolean areMatchNodesResponsive()
    {
        for (Node node = directories.nodes().first(); node != null; node = directories.nodes().next(node))
        {
            if (QueueCommands.runsQueues(node) && node.isUp() && !node.isResponsive())
            {
                return false;
            }
        }
        return true;
    }

    private void publishClosed(final int match)
    {
        if (matches.get(match, IS_OPEN) != 0)
        {
            matches.put(match, IS_OPEN, 0);
            encode(match).userId(0).ratingKey(0).players((short)0).seatsFree((short)0).ruleTeam((short)0).accountId(0)
                .isFormer(BooleanType.FALSE).clientTag(0).putAttributes(NO_ATTRIBUTES, 0, 0);
            outboxes.sendToAll(directories.nodes(), NodeKind.MATCH, backfill.limit());
        }
    }

    private void publishOpen(final int match, final int instance)
    {
        if (matches.get(match, IS_OPEN) == 0)
        {
            matches.put(match, IS_OPEN, 1);
            matches.put(match, SINCE_MS, clock.nowMs());
        }
        if (keepsFormerPlayers())
        {
            publishPlayers(match, instance, true);
        }
        publishPlayers(match, instance, false);
    }

    private void publishPlayers(final int match, final int instance, final boolean areFormer)
    {
        final int players = directories.instances().seatsTakenCount(instance);
        for (int row = byInstance.first(matches.get(match, ID)); row != Slab.NONE; row = byInstance.next(row))
        {
            if (isFormer(row) == areFormer)
            {
                encode(match).userId(rosters.get(row, RosterFields.USER))
                    .accountId(RosterFields.accountId(rosters, row))
                    .clientTag((int)rosters.get(row, RosterFields.CLIENT_TAG))
                    .ratingKey(RosterFields.ratingKey(rosters, row)).players((short)players)
                    .seatsFree((short)(directories.instances().seatsMax(instance) - players))
                    .ruleTeam((short)rosters.get(row, RosterFields.RULE_TEAM))
                    .isFormer(areFormer ? BooleanType.TRUE : BooleanType.FALSE);
                final DirectBuffer stored = areFormer ? NO_ATTRIBUTES :
                    bytes.read(BytesPurpose.ATTRIBUTES, rosters.get(row, RosterFields.ID));
                outboxes.sendToAll(directories.nodes(), NodeKind.MATCH,
                    backfill.putAttributes(stored, 0, stored.capacity()).limit());
            }
        }
    }

    private BackfillSeatEncoder encode(final int match)
    {
        final DirectBuffer region = bytes.read(BytesPurpose.REGION, matches.get(match, ID));
        return backfill.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).instanceId(matches.get(match, ID))
            .generation(matches.get(match, GENERATION)).queue(matches.get(match, QUEUE))
            .sinceMs(matches.get(match, SINCE_MS)).putRegion(region, 0, region.capacity());
    }
}

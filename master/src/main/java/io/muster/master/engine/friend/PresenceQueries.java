package io.muster.master.engine.friend;

import io.muster.codecs.BooleanType;
import io.muster.codecs.FindPresencesDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PresenceState;
import io.muster.codecs.PresencesFoundEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.RoomDirectory;
import io.muster.master.engine.directory.UserDirectory;
import org.agrona.MutableDirectBuffer;

/** Runs {@code FindPresences}. Only session nodes send it, and they know which players may see which accounts. */
public final class PresenceQueries
{
    private static final int CHANGES_MAX = PresencesFoundEncoder.ChangesEncoder.countMaxValue();

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final PresencesFoundEncoder found = new PresencesFoundEncoder();
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final RoomDirectory rooms;
    private final GameTypeDirectory gameTypes;
    private final Presences presences;
    private final PresenceChanges changes;

    public PresenceQueries(final Directories directories, final Presences presences, final PresenceChanges changes)
    {
        users = directories.users();
        instances = directories.instances();
        rooms = directories.rooms();
        gameTypes = directories.gameTypes();
        this.presences = presences;
        this.changes = changes;
    }

    /** Writes the result from index 0, and returns its length. @param position the last position applied. */
    public int run(final FindPresencesDecoder query, final long position, final MutableDirectBuffer result)
    {
        changes.begin(position);
        found.wrapAndApplyHeader(result, 0, header).queryId(query.queryId()).position(position);
        writeChanges(query.changesPosition(), Math.max(0, query.changesSkipped()), position);

        final FindPresencesDecoder.AccountsDecoder accounts = query.accounts();
        final PresencesFoundEncoder.PresencesEncoder entries = found.presencesCount(accounts.count());
        while (accounts.hasNext())
        {
            writePresence(accounts.next().accountId(), entries.next());
        }
        return found.limit();
    }

    private void writeChanges(final long fromPosition, final int skipped, final long position)
    {
        final boolean hasGap = !changes.hasAllFrom(fromPosition);
        final long end = changes.count();
        final long first = hasGap ? end : Math.min(end, changes.firstFrom(fromPosition) + skipped);
        final long next = Math.min(end, first + CHANGES_MAX);
        final long nextPosition = next == end ? position + 1 : changes.position(next);

        final PresencesFoundEncoder.ChangesEncoder entries = found
            .changesPosition(nextPosition)
            .changesSkipped((int)(next - changes.firstFrom(nextPosition)))
            .hasGap(hasGap ? BooleanType.TRUE : BooleanType.FALSE)
            .changesCount((int)(next - first));
        for (long change = first; change < next; change++)
        {
            entries.next().accountId(changes.accountId(change));
        }
    }

    private void writePresence(final long accountId, final PresencesFoundEncoder.PresencesEncoder entry)
    {
        final PresenceState state = presences.stateOf(accountId);
        final int user = users.byAccount(accountId);
        final boolean isPlaying = state != PresenceState.OFFLINE && presences.isPlaying(user);
        final int instance = isPlaying ? instances.byId(users.instanceId(user)) : InstanceDirectory.NONE;
        final int type = isPlaying ? instances.type(instance) : 0;

        entry.accountId(accountId)
            .instanceId(isPlaying && isJoinable(instance) ? instances.id(instance) : 0)
            .state(presences.isInvisible(accountId) ? PresenceState.INVISIBLE : state);
        final int block = found.limit() - PresencesFoundEncoder.PresencesEncoder.sbeBlockLength();
        GameTypes.put(found.buffer(), block + PresencesFoundEncoder.PresencesEncoder.gameTypeEncodingOffset(),
            gameTypes.head(type), gameTypes.tail(type));
    }

    /** True if a join by the id of the instance is allowed. An unlisted room with a code needs that code. */
    private boolean isJoinable(final int instance)
    {
        return instances.matchId(instance) == 0 && !instances.isFull(instance) && rooms.takesPlayers(instance) &&
            !(rooms.isUnlisted(instance) && rooms.code(instance) != Keyword.NONE);
    }
}

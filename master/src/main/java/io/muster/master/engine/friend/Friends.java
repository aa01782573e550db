package io.muster.master.engine.friend;

import io.muster.codecs.FriendsChangedEncoder;
import io.muster.codecs.MirrorBlocksDecoder;
import io.muster.codecs.ReportFriendChangeDecoder;
import io.muster.codecs.SetStatusDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OutboxWriter;

/** Applies the commands and requests about friends. */
public final class Friends
{
    private final FriendsChangedEncoder friendsChanged = new FriendsChangedEncoder();
    private final UserDirectory users;
    private final NodeDirectory nodes;
    private final OutboxWriter outboxes;
    private final Blocks blocks;
    private final Presences presences;

    public Friends(final Directories directories, final Events events, final Blocks blocks, final Presences presences)
    {
        users = directories.users();
        nodes = directories.nodes();
        outboxes = events.outboxes();
        this.blocks = blocks;
        this.presences = presences;
    }

    /** A user without a connection needs no event, because its next session node loads the list in any case. */
    public void on(final ReportFriendChangeDecoder command)
    {
        final int user = users.byAccount(command.accountId());
        if (user != UserDirectory.NONE && !users.isDetached(user))
        {
            friendsChanged.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
                .userId(users.id(user))
                .connectionId(command.connectionId())
                .callId(command.callId());
            outboxes.send(nodes.byId(users.nodeId(user)), friendsChanged.limit());
        }
    }

    public void on(final Node from, final MirrorBlocksDecoder command)
    {
        blocks.on(from, command);
    }

    public void on(final int user, final SetStatusDecoder request)
    {
        presences.on(user, request);
    }
}

package io.muster.failover.simulation.friend;

import io.muster.client.call.CallRefusedException;
import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.ChangeFriendEncoder;
import io.muster.codecs.FriendAction;
import io.muster.codecs.FriendRelation;
import io.muster.codecs.FriendsListedDecoder;
import io.muster.codecs.ListFriendsEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PresenceChangedDecoder;
import io.muster.codecs.PresenceState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SetStatusEncoder;
import io.muster.codecs.StatusSetDecoder;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.SeededRandom;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A player that changes its relations to a few accounts, so that changes of one pair meet often. */
final class FriendFacet implements PlayerFacet
{
    private static final int PARTNERS = 6;
    private static final int POLLS_PER_ATTEMPT = 10;
    /** Above the call ids of other facets. */
    private static final long FIRST_CALL_ID = 580L << 32;
    private static final List<FriendAction> ACTIONS = List.of(FriendAction.REQUEST, FriendAction.REQUEST,
        FriendAction.REQUEST, FriendAction.ACCEPT, FriendAction.DECLINE, FriendAction.REMOVE, FriendAction.BLOCK,
        FriendAction.UNBLOCK, FriendAction.UNBLOCK);
    private static final List<PresenceState> STATUSES =
        List.of(PresenceState.ONLINE, PresenceState.AWAY, PresenceState.INVISIBLE);

    final SimulatedPlayer player;
    final long accountId;
    final Map<Long, FriendRelation> relations = new TreeMap<>();
    final Map<Long, PresenceState> presences = new TreeMap<>();
    /** The messages about presence that the player has received. */
    int presenceMessages;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FriendFeature feature;

    private long lastCallId = FIRST_CALL_ID;
    private long listCallId;
    private long changeCallId;
    private FriendAction action;
    private long otherId;
    private int polls;
    /** True while the player accepts each request at once, so that a short run has many friendships. */
    private boolean acceptsRequests;

    FriendFacet(final SimulatedPlayer player, final long accountId, final FriendFeature feature)
    {
        this.player = player;
        this.accountId = accountId;
        this.feature = feature;
    }

    @Override
    public void act(final SeededRandom random)
    {
        acceptsRequests = random.below(4) != 0;
        if (random.below(3) == 0)
        {
            setStatus(STATUSES.get(random.below(STATUSES.size())));
        }
        if (changeCallId == 0)
        {
            change(ACTIONS.get(random.below(ACTIONS.size())),
                feature.facets.get(random.below(Math.min(PARTNERS, feature.facets.size()))).accountId);
        }
    }

    void setStatus(final PresenceState status)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        player.request((requestSeq) -> new UnsafeBuffer(buffer, 0, new SetStatusEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).requestSeq(requestSeq).status(status).limit()));
    }

    void change(final FriendAction newAction, final long newOtherId)
    {
        action = newAction;
        otherId = newOtherId;
        changeCallId = ++lastCallId;
        polls = 0;
        sendCalls();
    }

    @Override
    public void onWelcome(final long eventSeq)
    {
        listCallId = accountId == 0 ? 0 : ++lastCallId;
        sendCalls();
    }

    @Override
    public void poll()
    {
        if (changeCallId != 0)
        {
            feature.mutual.check(accountId);
        }
        if (++polls % POLLS_PER_ATTEMPT == 0)
        {
            sendCalls();
        }
    }

    private void sendCalls()
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final short attempt = (short)(polls / POLLS_PER_ATTEMPT & Byte.MAX_VALUE);
        if (listCallId != 0)
        {
            player.send(buffer, new ListFriendsEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .callId(listCallId).attempt(attempt).limit());
        }
        if (changeCallId != 0)
        {
            player.send(buffer, new ChangeFriendEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .callId(changeCallId).attempt(attempt).writer(accountId).number(changeCallId).accountId(otherId)
                .action(action).limit());
        }
    }

    @Override
    public boolean isWaiting()
    {
        return changeCallId != 0;
    }

    @Override
    public void onFrame(final int templateId, final DirectBuffer frame)
    {
        switch (templateId)
        {
            case FriendsListedDecoder.TEMPLATE_ID ->
                on(new FriendsListedDecoder().wrapAndApplyHeader(frame, 0, header));
            case PresenceChangedDecoder.TEMPLATE_ID ->
                on(new PresenceChangedDecoder().wrapAndApplyHeader(frame, 0, header));
            case CallRefusedDecoder.TEMPLATE_ID -> on(new CallRefusedDecoder().wrapAndApplyHeader(frame, 0, header));
            case StatusSetDecoder.TEMPLATE_ID ->
            {
                final StatusSetDecoder reply = new StatusSetDecoder().wrapAndApplyHeader(frame, 0, header);
                player.onEvent(reply.eventSeq(), reply.requestSeq());
            }
            default ->
            {
                // Of another facet.
            }
        }
    }

    private void on(final FriendsListedDecoder message)
    {
        relations.clear();
        message.relations().forEach((entry) -> relations.put(entry.accountId(), entry.relation()));
        presences.keySet().removeIf((id) -> id != accountId && relations.get(id) != FriendRelation.FRIEND);
        listCallId = message.callId() == listCallId ? 0 : listCallId;
        changeCallId = message.callId() == changeCallId ? 0 : changeCallId;
        feature.mutual.check(accountId);
        if (acceptsRequests && changeCallId == 0)
        {
            relations.keySet().stream().filter((id) -> relations.get(id) == FriendRelation.INCOMING).findFirst()
                .ifPresent((id) -> change(FriendAction.ACCEPT, id));
        }
    }

    private void on(final PresenceChangedDecoder message)
    {
        final long id = message.accountId();
        InvariantViolation.check(
            id == accountId || relations.get(id) == FriendRelation.FRIEND && message.state() != PresenceState.INVISIBLE,
            "PresenceForFriends", player + " learns that account " + id + " is " + message.state());
        presences.put(id, message.state());
        presenceMessages++;
    }

    private void on(final CallRefusedDecoder refusal)
    {
        if (refusal.callId() == changeCallId && !new CallRefusedException(refusal).isTemporary() &&
            refusal.code() != RefusalCode.NO_WORLD_NODE && refusal.code() != RefusalCode.NOT_LOGGED_IN)
        {
            changeCallId = 0;
        }
    }
}

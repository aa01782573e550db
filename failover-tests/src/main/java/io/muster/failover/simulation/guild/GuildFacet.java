package io.muster.failover.simulation.guild;

import io.muster.codecs.ChangeGuildEncoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildMemberState;
import io.muster.codecs.GuildMembershipDecoder;
import io.muster.codecs.GuildOfferChangedDecoder;
import io.muster.codecs.GuildRequestAppliedDecoder;
import io.muster.codecs.GuildStatesChangedDecoder;
import io.muster.codecs.GuildTransferEndedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NameGuildEncoder;
import io.muster.codecs.TransferGuildAssetEncoder;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SeededRandom;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A player that founds, joins, changes and leaves a few guilds, and moves gems. */
public final class GuildFacet implements PlayerFacet
{
    private static final int NAMES = 12;
    private static final List<GuildAction> ACTIONS_OUTSIDE = List.of(GuildAction.CREATE, GuildAction.APPLY,
        GuildAction.APPLY, GuildAction.APPLY, GuildAction.ACCEPT_INVITATION, GuildAction.WITHDRAW_APPLICATION);
    private static final List<GuildAction> ACTIONS_INSIDE = List.of(GuildAction.INVITE, GuildAction.DEPOSIT,
        GuildAction.DEPOSIT, GuildAction.DEPOSIT, GuildAction.WITHDRAW, GuildAction.WITHDRAW, GuildAction.KICK,
        GuildAction.ACCEPT_APPLICATION, GuildAction.WITHDRAW_INVITATION, GuildAction.SET_RANK, GuildAction.PASS_LEAD,
        GuildAction.PASS_LEAD, GuildAction.LEAVE, GuildAction.DISBAND);

    final SimulatedPlayer player;
    final long accountId;
    /** The announced states of the members. */
    final Map<Long, GuildMemberState> states = new TreeMap<>();
    long guildId;
    /** The notices of offers that the player has received. */
    int offerNotices;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GuildFeature feature;

    GuildFacet(final SimulatedPlayer player, final long accountId, final GuildFeature feature)
    {
        this.player = player;
        this.accountId = accountId;
        this.feature = feature;
    }

    @Override
    public void act(final SeededRandom random)
    {
        final List<GuildAction> actions = guildId == 0 ? ACTIONS_OUTSIDE : ACTIONS_INSIDE;
        final GuildAction action = actions.get(random.below(actions.size()));
        final boolean isAmongOwn = guildId != 0 && random.perMille(900);
        final List<GuildFacet> members = feature.facets.stream()
            .filter((it) -> isAmongOwn ? it.guildId == guildId && it != this : it.guildId != 0).toList();
        final List<GuildFacet> others = members.isEmpty() || action == GuildAction.INVITE ||
            action == GuildAction.ACCEPT_APPLICATION || action == GuildAction.WITHDRAW_INVITATION ?
            feature.facets : members;
        final GuildFacet other = others.get(random.below(others.size()));
        switch (action)
        {
            case CREATE -> found("guild " + random.below(NAMES),
                random.perMille(700) ? GuildAdmission.OPEN : GuildAdmission.BY_APPLICATION);
            case DEPOSIT, WITHDRAW -> transfer(action, 1 + random.below(70));
            default -> change(guildId == 0 ? other.guildId : guildId, action, other.accountId, random.below(3));
        }
    }

    public void found(final String name, final GuildAdmission admission)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        player.request((requestSeq) -> new UnsafeBuffer(buffer, 0, new NameGuildEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .requestSeq(requestSeq).admission(admission).name(name).folded("").limit()));
    }

    void transfer(final GuildAction action, final long amount)
    {
        feature.fund(accountId);
        transfer(action, GuildFeature.GEMS, amount);
    }

    public long guildId()
    {
        return guildId;
    }

    public void transfer(final GuildAction action, final String asset, final long amount)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final long id = guildId;
        player.request((requestSeq) -> new UnsafeBuffer(buffer, 0, new TransferGuildAssetEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .requestSeq(requestSeq).guildId(id).amount(amount).action(action).asset(asset).limit()));
    }

    public void change(final long id, final GuildAction action, final long otherId, final int rank)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        player.request((requestSeq) -> new UnsafeBuffer(buffer, 0, new ChangeGuildEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .requestSeq(requestSeq).guildId(id).accountId(otherId).action(action).rank((short)rank).reason("")
            .limit()));
    }

    @Override
    public void onFrame(final int templateId, final DirectBuffer frame)
    {
        switch (templateId)
        {
            case GuildRequestAppliedDecoder.TEMPLATE_ID ->
            {
                final GuildRequestAppliedDecoder reply =
                    new GuildRequestAppliedDecoder().wrapAndApplyHeader(frame, 0, header);
                player.onEvent(reply.eventSeq(), reply.requestSeq());
            }
            case GuildOfferChangedDecoder.TEMPLATE_ID ->
            {
                offerNotices++;
                player.onEvent(new GuildOfferChangedDecoder().wrapAndApplyHeader(frame, 0, header).eventSeq(), 0);
            }
            case GuildTransferEndedDecoder.TEMPLATE_ID ->
                player.onEvent(new GuildTransferEndedDecoder().wrapAndApplyHeader(frame, 0, header).eventSeq(), 0);
            case GuildMembershipDecoder.TEMPLATE_ID ->
                guildId = new GuildMembershipDecoder().wrapAndApplyHeader(frame, 0, header).guildId();
            case GuildStatesChangedDecoder.TEMPLATE_ID -> new GuildStatesChangedDecoder()
                .wrapAndApplyHeader(frame, 0, header).members().forEach((it) -> states.put(it.accountId(), it.state()));
            default ->
            {
                // Of another facet, or a change that needs no reaction.
            }
        }
    }
}

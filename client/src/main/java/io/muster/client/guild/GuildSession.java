package io.muster.client.guild;

import io.muster.client.call.AwaitedRequests;
import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.client.facet.Facet;
import io.muster.client.facet.FacetChannel;
import io.muster.client.store.ListedDocument;
import io.muster.client.store.StoreCalls;
import io.muster.client.store.StoredDocument;
import io.muster.codecs.GivenNameStringEncoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.GuildDocumentBytesEncoder;
import io.muster.codecs.GuildMemberState;
import io.muster.codecs.GuildMembershipDecoder;
import io.muster.codecs.GuildOfferChangedDecoder;
import io.muster.codecs.GuildPermission;
import io.muster.codecs.GuildRequestAppliedDecoder;
import io.muster.codecs.GuildStatesChangedDecoder;
import io.muster.codecs.GuildStringEncoder;
import io.muster.codecs.GuildTransferEndedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.guild.GuildPermissions;
import io.muster.codecs.player.Messages.ChangeGuild;
import io.muster.codecs.player.Messages.DefineGuildRank;
import io.muster.codecs.player.Messages.DescribeGuild;
import io.muster.codecs.player.Messages.DocumentWritten;
import io.muster.codecs.player.Messages.GuildRequestApplied;
import io.muster.codecs.player.Messages.ListGuildDocuments;
import io.muster.codecs.player.Messages.NameGuild;
import io.muster.codecs.player.Messages.ReadGuildBalances;
import io.muster.codecs.player.Messages.ReadGuildDocument;
import io.muster.codecs.player.Messages.TransferGuildAsset;
import io.muster.codecs.player.Messages.WriteGuildDocument;
import io.muster.codecs.player.PlayerRequest;
import io.muster.codecs.world.StoreLimits;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static io.muster.client.call.PendingCalls.refused;

/** The facet of a player's guild. Applications use it as {@link PlayerGuild}. */
public final class GuildSession implements PlayerGuild, Facet
{
    /** In place of the id of no guild, since 0 has other meanings in requests. */
    private static final long NO_GUILD = -1;
    /** After this time without a result the outcome of a transfer is unknown. */
    private static final long TRANSFER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int RANK_MAX = 254;

    private final AwaitedRequests requests;
    private final List<OpenTransfer> transfers = new ArrayList<>();
    /** The announced states, which are newer than a roster that was under way. */
    private final Map<Long, GuildMemberState> states = new HashMap<>();
    private final FacetChannel channel;
    private final PendingCalls calls;
    private final GuildReads reads;
    private final long writer;
    private GuildListener listener = new GuildListener()
    {
    };
    private Membership membership;
    private long lastNumber;

    private record Revision(long guildId, long number)
    {
    }

    private record OpenTransfer(Revision revision, long deadlineNs, CompletableFuture<Void> result)
    {
    }

    /** @param writer a random number, which keeps the writes of this player apart from those of other clients. */
    public GuildSession(final FacetChannel channel, final PendingCalls calls, final long writer)
    {
        this.channel = channel;
        this.calls = calls;
        this.writer = writer;
        requests = new AwaitedRequests(channel, calls);
        reads = new GuildReads(calls);
    }

    @Override
    public void listen(final GuildListener newListener)
    {
        listener = Objects.requireNonNull(newListener, "listener");
    }

    @Override
    public Optional<Membership> membership()
    {
        return Optional.ofNullable(membership);
    }

    @Override
    public CompletableFuture<Long> create(final String name, final GuildAdmission admission)
    {
        return name(0, name, admission).thenApply(Revision::guildId);
    }

    @Override
    public CompletableFuture<Void> rename(final String name)
    {
        return membership == null ? refused(RefusalCode.GUILD_REQUIRED) :
            done(name(guildId(), name, GuildAdmission.BY_APPLICATION));
    }

    @Override
    public CompletableFuture<Void> describe(final String description, final GuildAdmission admission)
    {
        return done(request(guildId(), description,
            new DescribeGuild().guildId(guildId()).admission(admission).description(description)));
    }

    @Override
    public CompletableFuture<Void> defineRank(final int rank, final String name, final Set<GuildPermission> rights)
    {
        return done(request(guildId(), name, new DefineGuildRank().guildId(guildId()).rank(rankOf(rank)).name(name)
            .permissions(rights.stream().map((it) -> new DefineGuildRank.PermissionsEntry().permission(it)).toList())));
    }

    @Override
    public CompletableFuture<Void> removeRank(final int rank)
    {
        return change(guildId(), GuildAction.REMOVE_RANK, 0, rank, "");
    }

    @Override
    public CompletableFuture<Void> setRank(final long accountId, final int rank)
    {
        return change(guildId(), GuildAction.SET_RANK, accountId, rank, "");
    }

    @Override
    public CompletableFuture<Void> kick(final long accountId, final String reason)
    {
        return change(guildId(), GuildAction.KICK, accountId, 0, reason);
    }

    @Override
    public CompletableFuture<Void> invite(final long accountId)
    {
        return change(guildId(), GuildAction.INVITE, accountId, 0, "");
    }

    @Override
    public CompletableFuture<Void> withdrawInvitation(final long accountId)
    {
        return change(guildId(), GuildAction.WITHDRAW_INVITATION, accountId, 0, "");
    }

    @Override
    public CompletableFuture<Void> acceptInvitation(final long guildId)
    {
        return change(guildId, GuildAction.ACCEPT_INVITATION, 0, 0, "");
    }

    @Override
    public CompletableFuture<Void> declineInvitation(final long guildId)
    {
        return change(guildId, GuildAction.DECLINE_INVITATION, 0, 0, "");
    }

    @Override
    public CompletableFuture<Void> apply(final long guildId)
    {
        return change(guildId, GuildAction.APPLY, 0, 0, "");
    }

    @Override
    public CompletableFuture<Void> withdrawApplication(final long guildId)
    {
        return change(guildId, GuildAction.WITHDRAW_APPLICATION, 0, 0, "");
    }

    @Override
    public CompletableFuture<Void> acceptApplication(final long accountId)
    {
        return change(guildId(), GuildAction.ACCEPT_APPLICATION, accountId, 0, "");
    }

    @Override
    public CompletableFuture<Void> rejectApplication(final long accountId)
    {
        return change(guildId(), GuildAction.REJECT_APPLICATION, accountId, 0, "");
    }

    @Override
    public CompletableFuture<Void> passLead(final long accountId)
    {
        return change(guildId(), GuildAction.PASS_LEAD, accountId, 0, "");
    }

    @Override
    public CompletableFuture<Void> leave()
    {
        return change(guildId(), GuildAction.LEAVE, 0, 0, "");
    }

    @Override
    public CompletableFuture<Void> disband()
    {
        return change(guildId(), GuildAction.DISBAND, 0, 0, "");
    }

    @Override
    public CompletableFuture<Void> deposit(final String asset, final long amount)
    {
        return transfer(GuildAction.DEPOSIT, asset, amount);
    }

    @Override
    public CompletableFuture<Void> withdraw(final String asset, final long amount)
    {
        return transfer(GuildAction.WITHDRAW, asset, amount);
    }

    @Override
    public CompletableFuture<GuildPage<ListedGuild>> search(final String prefix, final String cursor)
    {
        return reads.search(prefix, cursor);
    }

    @Override
    public CompletableFuture<GuildRoster> roster(final long guildId, final String cursor)
    {
        return reads.roster(guildId, cursor, states);
    }

    @Override
    public CompletableFuture<List<GuildOffer>> invitations()
    {
        return reads.offers(0, GuildAction.INVITE);
    }

    @Override
    public CompletableFuture<List<GuildOffer>> applications()
    {
        return reads.offers(0, GuildAction.APPLY);
    }

    @Override
    public CompletableFuture<List<GuildOffer>> invitees()
    {
        return reads.offers(guildId(), GuildAction.INVITE);
    }

    @Override
    public CompletableFuture<List<GuildOffer>> applicants()
    {
        return reads.offers(guildId(), GuildAction.APPLY);
    }

    @Override
    public CompletableFuture<GuildPage<GuildChange>> audit(final String cursor)
    {
        return reads.audit(guildId(), cursor);
    }

    @Override
    public CompletableFuture<Map<String, Long>> balances()
    {
        return calls.start(new ReadGuildBalances().guildId(guildId())).thenApply(StoreCalls::balancesOf);
    }

    @Override
    public CompletableFuture<Optional<StoredDocument>> read(final String name)
    {
        return calls.start(new ReadGuildDocument().guildId(guildId()).name(StoreCalls.checked(name)))
            .thenApply((reply) -> Optional.of(new StoredDocument(reply.version(), reply.part())))
            .exceptionally(StoreCalls::emptyIfUnknown);
    }

    @Override
    public CompletableFuture<List<ListedDocument>> documents()
    {
        return StoreCalls.listAfter(calls, new ListGuildDocuments().guildId(guildId())::afterName, new ArrayList<>());
    }

    @Override
    public CompletableFuture<Long> write(final String name, final long expectedVersion, final byte[] contents)
    {
        return store(name, expectedVersion, contents, false);
    }

    @Override
    public CompletableFuture<Void> delete(final String name, final long expectedVersion)
    {
        return done(store(name, expectedVersion, new byte[0], true));
    }

    private CompletableFuture<Revision> name(final long guildId, final String name, final GuildAdmission admission)
    {
        return bytesOf(name) > GivenNameStringEncoder.lengthMaxValue() ? refused(RefusalCode.NAME_TOO_LONG) :
            request(guildId, "", new NameGuild().guildId(guildId).admission(admission).name(name));
    }

    private CompletableFuture<Void> change(
        final long guildId, final GuildAction action, final long accountId, final int rank, final String reason)
    {
        return done(request(guildId, reason, new ChangeGuild()
            .guildId(guildId).accountId(accountId).action(action).rank(rankOf(rank)).reason(reason)));
    }

    private CompletableFuture<Void> transfer(final GuildAction action, final String asset, final long amount)
    {
        if (bytesOf(asset) > StoreLimits.NAME_BYTES_MAX)
        {
            return refused(RefusalCode.WRITE_MALFORMED);
        }
        return request(guildId(), "", new TransferGuildAsset().guildId(guildId()).amount(amount).action(action)
            .asset(asset)).thenCompose((revision) ->
            {
                final CompletableFuture<Void> result = calls.newFuture();
                transfers.add(new OpenTransfer(revision, channel.nowNs() + TRANSFER_TIMEOUT_NS, result));
                return result;
            });
    }

    /** @param text of the message, whose length is checked before it is encoded. */
    private CompletableFuture<Revision> request(
        final long guildId, final String text, final PlayerRequest<GuildRequestApplied> message)
    {
        if (guildId == NO_GUILD || bytesOf(text) > GuildStringEncoder.lengthMaxValue())
        {
            return refused(guildId == NO_GUILD ? RefusalCode.GUILD_REQUIRED : RefusalCode.GUILD_TEXT_MALFORMED);
        }
        return requests.start(message).thenApply((reply) -> new Revision(reply.guildId(), reply.revision()));
    }

    private CompletableFuture<Long> store(
        final String name, final long expectedVersion, final byte[] contents, final boolean isDeleted)
    {
        StoreCalls.checked(name);
        if (contents.length > GuildDocumentBytesEncoder.lengthMaxValue())
        {
            return refused(RefusalCode.DOCUMENT_TOO_LARGE);
        }
        return calls.start(List.of(new WriteGuildDocument().guildId(guildId()).expectedVersion(expectedVersion)
            .isDeleted(isDeleted).name(name).contents(contents)), writer, ++lastNumber)
            .thenApply(DocumentWritten::version);
    }

    private long guildId()
    {
        return membership == null ? NO_GUILD : membership.guildId();
    }

    /** A number that does not fit the message must not wrap around to a valid rank. */
    private static short rankOf(final int rank)
    {
        return (short)(rank < 0 ? RANK_MAX : Math.min(rank, RANK_MAX));
    }

    private static int bytesOf(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static CompletableFuture<Void> done(final CompletableFuture<?> future)
    {
        return future.thenApply((ignored) -> null);
    }

    public void on(final GuildRequestAppliedDecoder reply)
    {
        if (channel.acceptReply(reply.eventSeq(), reply.requestSeq()))
        {
            requests.onReply(reply.requestSeq(), reply.buffer());
        }
    }

    /** Fails the future of a request. @return false if the request is of another facet. */
    public boolean onRefused(final long requestSeq, final RefusalCode code)
    {
        return requests.onRefused(requestSeq, code);
    }

    /** Fails the requests up to a number, whose replies are lost. */
    public void giveUpTo(final long requestSeq, final RefusalCode code)
    {
        requests.giveUpTo(requestSeq, code);
    }

    public void on(final GuildTransferEndedDecoder event)
    {
        final Revision revision = new Revision(event.guildId(), event.revision());
        final OpenTransfer transfer =
            transfers.stream().filter((it) -> it.revision.equals(revision)).findFirst().orElse(null);
        if (channel.acceptEvent(event.eventSeq()) && transfers.remove(transfer))
        {
            if (event.code() == RefusalCode.NONE)
            {
                transfer.result.complete(null);
            }
            else
            {
                transfer.result.completeExceptionally(new CallRefusedException(event.code()));
            }
        }
    }

    public void on(final GuildOfferChangedDecoder event)
    {
        if (channel.acceptEvent(event.eventSeq()))
        {
            channel.callback(
                () -> listener.onOffer(event.guildId(), event.guildName(), event.action(), event.actorId()));
        }
    }

    public void on(final GuildMembershipDecoder event)
    {
        states.clear();
        membership = event.guildId() == 0 ? null :
            new Membership(event.guildId(), event.rank(), GuildPermissions.setOf(event.permissions()));
        channel.callback(() -> listener.onMembership(membership()));
    }

    public void on(final GuildChangedDecoder event)
    {
        final GuildChange change = GuildReads.changeOf(event, 0);
        if (change.action() == GuildAction.LEAVE || change.action() == GuildAction.KICK)
        {
            states.remove(change.accountId());
        }
        channel.callback(() -> listener.onChanged(change));
    }

    public void on(final GuildStatesChangedDecoder event)
    {
        for (final GuildStatesChangedDecoder.MembersDecoder member : event.members())
        {
            states.put(member.accountId(), member.state());
            channel.callback(() -> listener.onMemberState(member.accountId(), member.state()));
        }
    }

    @Override
    public void onUserGone(final RefusalCode code)
    {
        membership = null;
        onClosed(code);
    }

    /** Fails the requests and the transfers that wait. */
    public void onClosed(final RefusalCode code)
    {
        giveUpTo(Long.MAX_VALUE, code);
        while (!transfers.isEmpty())
        {
            transfers.remove(0).result.completeExceptionally(CallRefusedException.ofUnknownOutcome(code));
        }
    }

    @Override
    public void poll(final long nowNs)
    {
        if (!transfers.isEmpty() && nowNs - transfers.get(0).deadlineNs >= 0)
        {
            transfers.remove(0).result
                .completeExceptionally(CallRefusedException.ofUnknownOutcome(RefusalCode.CALL_TIMED_OUT));
        }
    }
}

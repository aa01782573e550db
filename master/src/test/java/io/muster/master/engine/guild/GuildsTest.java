package io.muster.master.engine.guild;

import io.muster.codecs.ChangeGuildEncoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.FindGuildRosterEncoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildRosterFoundDecoder;
import io.muster.codecs.GuildStatesChangedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MirrorBlocksEncoder;
import io.muster.codecs.NameGuildEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.RevokeAccountEncoder;
import io.muster.codecs.TransferGuildAssetEncoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.UserRequestEncoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.directory.AllocationMeter;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GuildMembers;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Hash64;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GuildsTest
{
    private static final int SIZE_MAX = 500;
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer request = new UnsafeBuffer(new byte[256]);
    private final TestLog log = new TestLog(TestLog.SETTINGS.with(ClusterSetting.USERS_MAX, 600)
        .with(ClusterSetting.SILENCE_MAX_MS, 40 * DAY_MS).with(ClusterSetting.LEASE_MS, 80 * DAY_MS));
    private final Map<Long, Long> requestSeqs = new HashMap<>();
    private TestNode session;
    private long guildId;

    /** The accounts 1 to 4 are logged in as the users 1 to 4, and account 1 leads an open guild. */
    @BeforeEach
    void found()
    {
        log.raiseFeatureLevel(FeatureLevel.WORLD);
        session = TestNode.session(log, 1).up();
        LongStream.rangeClosed(1, 4).forEach(this::logIn);
        guildId = log.timestampMs();
        assertEquals(RefusalCode.NONE, name(1, 0, "owls"));
        log.addRestoredReplica();
    }

    @Test
    void shouldAdmitNobodyWithoutConsentAndLetOneOfAcceptAndWithdrawWin()
    {
        assertEquals(RefusalCode.GUILD_OFFER_UNKNOWN, change(1, GuildAction.ACCEPT_APPLICATION, 2, 0));
        change(1, GuildAction.INVITE, 2, 0);
        change(1, GuildAction.INVITE, 3, 0);
        assertEquals(RefusalCode.NONE, change(1, GuildAction.WITHDRAW_INVITATION, 2, 0));
        assertEquals(RefusalCode.GUILD_OFFER_UNKNOWN, change(2, GuildAction.ACCEPT_INVITATION, 0, 0));
        assertEquals(RefusalCode.NONE, change(3, GuildAction.ACCEPT_INVITATION, 0, 0));
        assertEquals(RefusalCode.GUILD_OFFER_UNKNOWN, change(1, GuildAction.WITHDRAW_INVITATION, 3, 0));
        assertEquals(Map.of(1L, 0, 3L, 2), ranks());
    }

    @Test
    void shouldDropAnInvitationAcrossABlockInEitherDirectionWithoutARefusal()
    {
        block(2, 1);
        block(1, 3);
        LongStream.rangeClosed(2, 4).forEach((it) ->
            assertEquals(RefusalCode.NONE, change(1, GuildAction.INVITE, it, 0)));

        assertEquals(RefusalCode.GUILD_OFFER_UNKNOWN, change(2, GuildAction.ACCEPT_INVITATION, 0, 0));
        assertEquals(RefusalCode.GUILD_OFFER_UNKNOWN, change(3, GuildAction.ACCEPT_INVITATION, 0, 0));
        assertEquals(RefusalCode.NONE, change(4, GuildAction.ACCEPT_INVITATION, 0, 0));
        assertEquals(Map.of(1L, 0, 4L, 2), ranks());
    }

    @Test
    void shouldEndAnOpenInvitationAtABlockInEitherDirection()
    {
        LongStream.rangeClosed(2, 4).forEach((it) -> change(1, GuildAction.INVITE, it, 0));
        block(2, 1);
        block(1, 3);

        assertEquals(RefusalCode.GUILD_OFFER_UNKNOWN, change(2, GuildAction.ACCEPT_INVITATION, 0, 0));
        assertEquals(RefusalCode.GUILD_OFFER_UNKNOWN, change(3, GuildAction.ACCEPT_INVITATION, 0, 0));
        assertEquals(RefusalCode.NONE, change(4, GuildAction.ACCEPT_INVITATION, 0, 0));
    }

    @Test
    void shouldLetNoRankActOnItsOwnOrAHigherRank()
    {
        LongStream.rangeClosed(2, 4).forEach((it) -> change(it, GuildAction.APPLY, 0, 0));
        change(1, GuildAction.SET_RANK, 2, 1);
        change(1, GuildAction.SET_RANK, 3, 1);
        assertEquals(RefusalCode.GUILD_RANK_TOO_LOW, change(2, GuildAction.KICK, 3, 0));
        assertEquals(RefusalCode.GUILD_RANK_TOO_LOW, change(2, GuildAction.SET_RANK, 4, 1));
        assertEquals(RefusalCode.GUILD_RANK_TOO_LOW, change(1, GuildAction.SET_RANK, 4, 0));
        assertEquals(RefusalCode.GUILD_PERMISSION_MISSING, change(2, GuildAction.DISBAND, 0, 0));
        assertEquals(RefusalCode.NONE, change(2, GuildAction.KICK, 4, 0));
        assertEquals(Map.of(1L, 0, 2L, 1, 3L, 1), ranks());
    }

    @Test
    void shouldPassTheLeadByRankAndAgeWhenTheLeaderIsDeletedOrLeaves()
    {
        LongStream.rangeClosed(2, 4).forEach((it) -> change(it, GuildAction.APPLY, 0, 0));
        change(1, GuildAction.SET_RANK, 4, 1);
        TestNode.world(log, 3).up().send((it) -> it.add((buffer, offset) -> new RevokeAccountEncoder()
            .wrapAndApplyHeader(buffer, offset, header).accountId(1).keyEpoch(1).code(RefusalCode.OWNER_DELETED)
            .encodedLength()));
        assertEquals(Map.of(2L, 2, 3L, 2, 4L, 0), ranks());
        change(4, GuildAction.LEAVE, 0, 0);
        assertEquals(Map.of(2L, 0, 3L, 2), ranks());
    }

    @Test
    void shouldFreeANameAtARenameAndKeepItWhenTheLastMemberLeaves()
    {
        assertEquals(RefusalCode.GUILD_NAME_TAKEN, name(2, 0, "owls"));
        assertEquals(RefusalCode.NONE, name(1, guildId, "larks"));
        assertEquals(RefusalCode.NONE, name(2, 0, "owls"));
        assertEquals(RefusalCode.NONE, change(1, GuildAction.LEAVE, 0, 0));
        assertEquals(RefusalCode.GUILD_UNKNOWN, change(3, GuildAction.APPLY, 0, 0));
        assertEquals(RefusalCode.GUILD_NAME_TAKEN, name(3, 0, "larks"));
        log.advanceByOneTick(DAY_MS);
        assertEquals(RefusalCode.NONE, name(3, 0, "larks"));
    }

    @Test
    void shouldExpireAnInvitationAndReplaceASilentLeader()
    {
        change(2, GuildAction.APPLY, 0, 0);
        change(1, GuildAction.INVITE, 3, 0);
        session.send((it) -> it.leave(1, 1));
        log.advanceByOneTick(7 * DAY_MS);
        assertEquals(RefusalCode.GUILD_OFFER_UNKNOWN, change(3, GuildAction.ACCEPT_INVITATION, 0, 0));
        logIn(2);
        assertEquals(Map.of(1L, 0, 2L, 2), ranks());
        log.advanceByOneTick(23 * DAY_MS);
        logIn(2);
        assertEquals(Map.of(1L, 1, 2L, 0), ranks());
    }

    @Test
    void shouldAllocateNothingForRequestsAndAnnouncements()
    {
        final Engine engine = log.engine();
        final BatchBuilder batch = new BatchBuilder();
        final UnsafeBuffer buffer = batch.start(1, 1, 0, 0).buffer();
        final int length = new ChangeGuildEncoder().wrapAndApplyHeader(request, 0, header).guildId(guildId)
            .action(GuildAction.APPLY).reason("").limit();
        final int firstAt = batch.length() + CommandBatchEncoder.CommandsEncoder.messageHeaderLength();
        batch.request(2, 0, request, length);
        final int actionAt = batch.length() - length + MessageHeaderEncoder.ENCODED_LENGTH +
            ChangeGuildEncoder.actionEncodingOffset();
        final CommandBatchEncoder commands = new CommandBatchEncoder().wrap(buffer, header.encodedLength());
        final UserRequestEncoder command = new UserRequestEncoder().wrap(buffer, firstAt + header.encodedLength());
        final long[] sent = { 0 };
        AllocationMeter.expectNone(() ->
        {
            for (int i = 0; i < 1_000; i++)
            {
                buffer.putByte(actionAt, (byte)(i % 2 == 0 ? GuildAction.APPLY : GuildAction.LEAVE).value());
                command.requestSeq(++sent[0]).ackedEventSeq(sent[0] - 1);
                commands.firstCommandSeq(session.commandSeq() + sent[0]).ackedEventSeq(session.outbox().lastSeq());
                engine.apply(log.timestampMs(), 1, buffer, 0, batch.length());
                engine.tick(log.timestampMs(), 1);
            }
        });
        assertEquals(List.of(Long.toString(1 + sent[0])),
            QueryResult.of(engine, new FindRecordsBuilder("guilds").columns("revision"), 0).rows);
    }

    @Test
    void shouldStopAtTheLimitOfMembersAndAnnounceHundredsOfStatesInFewEvents()
    {
        LongStream.rangeClosed(5, SIZE_MAX + 1).forEach(this::logIn);
        LongStream.rangeClosed(2, SIZE_MAX).forEach((it) -> change(it, GuildAction.APPLY, 0, 0));
        assertEquals(RefusalCode.GUILD_FULL, change(SIZE_MAX + 1, GuildAction.APPLY, 0, 0));
        assertEquals(SIZE_MAX, ranks().size());

        LongStream.rangeClosed(2, SIZE_MAX).forEach((id) -> session.send((it) -> it.detach(id, id)));
        log.advance(LogClock.TICK_MS);
        assertEquals(List.of(100, 100, 100, 100, 99), session.receive(GuildStatesChangedDecoder.TEMPLATE_ID,
            (buffer, offset) -> new GuildStatesChangedDecoder()
            .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).members().count()));
    }

    @Test
    void shouldTakeAtMost100BytesForAMember()
    {
        final int count = 50_000;
        final Directories directories =
            new Directories(EngineSettings.DEFAULT.with(ClusterSetting.GUILD_MEMBERS_MAX, count));
        final GuildMembers members = directories.guildMembers();
        for (int i = 1; i <= count; i++)
        {
            members.add(Hash64.of(i) >>> 11, 1 + i / 20, i, 0);
        }
        assertTrue(members.table().bytes() <= 100L * count, members.table().bytes() / count + " bytes");
    }

    @Test
    void shouldKeepTheDepositsOfAClusterThatWasNotStrictWithdrawable()
    {
        log.raiseFeatureLevel(FeatureLevel.FLOOR);
        assertEquals(RefusalCode.NONE, transferGems(1, guildId, GuildAction.DEPOSIT));

        log.raiseFeatureLevel(FeatureLevel.NEWEST);
        log.addRestoredReplica();
        assertEquals(RefusalCode.NONE, name(2, 0, "larks"));

        assertEquals(RefusalCode.NONE, transferGems(1, guildId, GuildAction.WITHDRAW));
        assertEquals(RefusalCode.ASSET_NOT_TRADABLE, transferGems(1, guildId, GuildAction.DEPOSIT));
        assertEquals(RefusalCode.ASSET_NOT_TRADABLE, transferGems(2, guildId + 1, GuildAction.WITHDRAW));
    }

    private RefusalCode transferGems(final long userId, final long id, final GuildAction action)
    {
        return send(userId, new TransferGuildAssetEncoder().wrapAndApplyHeader(request, 0, header).guildId(id)
            .amount(5).action(action).asset("gems").limit());
    }

    private void logIn(final long id)
    {
        session.send((it) -> it.enterAccount(id, id, 0, "player" + id));
        replies();
    }

    private void block(final long userId, final long blockedId)
    {
        session.send((it) -> it.add((buffer, offset) ->
        {
            final MirrorBlocksEncoder blocks = new MirrorBlocksEncoder().wrapAndApplyHeader(buffer, offset, header)
                .userId(userId).afterId(0).lastId(Long.MAX_VALUE);
            blocks.blockedCount(1).next().accountId(blockedId);
            return blocks.encodedLength();
        }));
    }

    private RefusalCode name(final long userId, final long id, final String name)
    {
        return send(userId, new NameGuildEncoder().wrapAndApplyHeader(request, 0, header).guildId(id)
            .nameKeyHigh(name.hashCode()).nameKeyLow(1).admission(GuildAdmission.OPEN).name(name).folded(name).limit());
    }

    private RefusalCode change(final long userId, final GuildAction action, final long accountId, final int rank)
    {
        return send(userId, new ChangeGuildEncoder().wrapAndApplyHeader(request, 0, header).guildId(guildId)
            .accountId(accountId).action(action).rank((short)rank).reason("").limit());
    }

    private RefusalCode send(final long userId, final int length)
    {
        session.send((it) -> it.request(userId, requestSeqs.merge(userId, 1L, Long::sum), request, length));
        return replies().stream().filter((it) -> it != RefusalCode.NONE).findFirst().orElse(RefusalCode.NONE);
    }

    private List<RefusalCode> replies()
    {
        return session.receive(UserMessageDecoder.TEMPLATE_ID, (buffer, offset) ->
        {
            final UnsafeBuffer message = new UnsafeBuffer(0, 0);
            new UserMessageDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                .wrapMessage(message);
            return FrameSchema.templateId(message, 0) != RefusedDecoder.TEMPLATE_ID ? RefusalCode.NONE :
                new RefusedDecoder().wrapAndApplyHeader(message, 0, new MessageHeaderDecoder()).code();
        });
    }

    /** Reads all pages of the roster. */
    private Map<Long, Integer> ranks()
    {
        final Map<Long, Integer> ranks = new HashMap<>();
        final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
        final GuildRosterFoundDecoder page = new GuildRosterFoundDecoder();
        long after = 0;
        do
        {
            log.engine().query(request, 0, new FindGuildRosterEncoder().wrapAndApplyHeader(request, 0, header)
                .userId(0).guildId(guildId).afterNumber(after).membersMax((short)50).limit(), 0, result);
            page.wrapAndApplyHeader(result, 0, new MessageHeaderDecoder()).ranks().forEach((it) -> it.name());
            page.members().forEach((it) -> assertNull(ranks.put(it.accountId(), (int)it.rank())));
            after = page.afterNumber();
        }
        while (after != 0);
        assertEquals(page.memberCount(), ranks.size());
        assertEquals(0, ranks.get(page.leaderId()));
        return ranks;
    }
}

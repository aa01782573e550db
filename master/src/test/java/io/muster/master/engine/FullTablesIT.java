package io.muster.master.engine;

import io.muster.codecs.AnswerPartyInvitationEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeGuildEncoder;
import io.muster.codecs.CreatePartyEncoder;
import io.muster.codecs.DefineLeaderboardEncoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.InviteToPartyEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MirrorBlocksEncoder;
import io.muster.codecs.MuteAccountEncoder;
import io.muster.codecs.NameGuildEncoder;
import io.muster.codecs.ReportScoreEncoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.table.Table;
import io.muster.master.settings.EngineSettingsParser;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Fills an engine to the limits of a new cluster through its commands. A tick follows each account, so a tick or a
 * command that scanned a table would keep this test from ending.
 */
@Tag("masters")
@Tag("clusterless")
class FullTablesIT
{
    private static final EngineSettings LIMITS = EngineSettingsParser.ofNewCluster();
    private static final int GUILD_SIZE = LIMITS.guildMembersMax() / LIMITS.guildsMax();
    private static final int PARTY_SIZE = LIMITS.usersMax() / LIMITS.partiesMax();
    private static final List<Long> BOARDS = List.of(Keyword.of("wins"), Keyword.of("laps"));

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final int[] requestSeqs = new int[LIMITS.usersMax() + 1];
    private final UnsafeBuffer request = new UnsafeBuffer(new byte[256]);
    private TestLog log = new TestLog(LIMITS);
    private TestNode session;
    private TestNode game;
    private TestNode world;

    @Test
    void shouldHoldTheLimitsOfANewCluster(@TempDir final Path folder) throws IOException
    {
        assertEquals(bytesOf(new Engine(EngineSettings.DEFAULT)), bytesOf(log.engine()), "without records");
        start();

        IntStream.rangeClosed(1, LIMITS.usersMax()).forEach(this::addAccount);

        assertEquals(Set.of("users", "guilds", "members", "parties", "party-users", "blocks", "mutes", "scores"),
            tablesOf(log.engine()).filter((it) -> it.slab().isFull() && it.definition().limitSetting() != null)
            .map((it) -> it.definition().name()).filter((it) -> !it.equals("mailboxes")).collect(Collectors.toSet()));
        final long declared =
            tablesOf(log.engine()).mapToLong((it) -> (long)it.slab().count() * it.definition().recordBytes()).sum();
        assertTrue(bytesOf(log.engine()) <= declared, bytesOf(log.engine()) + " of " + declared + " bytes");
        assertEquals(log.engine().digest(), restart(folder.resolve("snapshot")).digest());
    }

    /** Drops the engine before it restores the snapshot, so that the memory of one master is enough. */
    private Engine restart(final Path file) throws IOException
    {
        final IntArrayList lengths = new IntArrayList();
        final ExpandableArrayBuffer record = new ExpandableArrayBuffer();
        try (PrintStream out = new PrintStream(new BufferedOutputStream(Files.newOutputStream(file))))
        {
            log.engine().writeSnapshot((buffer, offset, length) ->
            {
                record.putBytes(0, buffer, offset, length);
                out.write(record.byteArray(), 0, length);
                lengths.addInt(length);
            });
        }
        log = null;
        session = null;
        game = null;
        world = null;
        final Engine restored = new Engine(LIMITS);
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file)))
        {
            for (final int length : lengths)
            {
                restored.restore(record, 0, in.readNBytes(record.byteArray(), 0, length));
            }
        }
        restored.finishRestore();
        return restored;
    }

    private void start()
    {
        log.raiseFeatureLevel(FeatureLevel.NEWEST);
        session = TestNode.session(log, 1).up();
        game = TestNode.game(log, 2, 1, "arena").up();
        world = TestNode.world(log, 3).up();
        BOARDS.forEach((board) -> send(game, (buffer, at) -> new DefineLeaderboardEncoder()
            .wrapAndApplyHeader(buffer, at, header).board(board).scoreOperator(ScoreOperator.BEST)
            .order(ScoreOrder.DESCENDING).subOrder(ScoreOrder.ASCENDING).schedule("").zone("UTC").rewards("")
            .encodedLength()));
    }

    private void addAccount(final int user)
    {
        final long account = Hash64.of(user) >>> 11;
        session.send((it) -> it.enterAccount(user, account, 0, "player" + user));
        joinGuild(user);
        joinParty(user);
        send(session, (buffer, at) ->
        {
            final MirrorBlocksEncoder blocks = new MirrorBlocksEncoder().wrapAndApplyHeader(buffer, at, header)
                .userId(user).afterId(0).lastId(Long.MAX_VALUE);
            blocks.blockedCount(1).next().accountId(account + 1);
            return blocks.encodedLength();
        });
        BOARDS.forEach((board) -> send(game, (buffer, at) -> new ReportScoreEncoder()
            .wrapAndApplyHeader(buffer, at, header).key(0).board(board).accountId(account)
            .value(Hash64.of(account, board) >>> 40).subValue(0).encodedLength()));
        if (user <= LIMITS.mutesMax())
        {
            send(world, (buffer, at) -> new MuteAccountEncoder().wrapAndApplyHeader(buffer, at, header).commandId(user)
                .accountId(account + 1).channelId(0).untilMs(log.timestampMs() + user).channelName("").reason("")
                .encodedLength());
        }
        log.advanceByOneTick(0);
    }

    /** The ids of guilds begin at the time of the log, which stands still. */
    private void joinGuild(final int user)
    {
        final String name = Long.toHexString(Hash64.of(user));
        request(user, user % GUILD_SIZE == 1 ?
            new NameGuildEncoder().wrapAndApplyHeader(request, 0, header).guildId(0).nameKeyHigh(Hash64.of(user))
            .nameKeyLow(1).admission(GuildAdmission.OPEN).name(name).folded(name).limit() :
            new ChangeGuildEncoder().wrapAndApplyHeader(request, 0, header)
            .guildId(log.timestampMs() + (user - 1) / GUILD_SIZE).action(GuildAction.APPLY).reason("").limit());
    }

    private void joinParty(final int user)
    {
        final int leader = user - (user - 1) % PARTY_SIZE;
        if (user == leader)
        {
            request(user, new CreatePartyEncoder().wrapAndApplyHeader(request, 0, header).limit());
            return;
        }
        request(leader,
            new InviteToPartyEncoder().wrapAndApplyHeader(request, 0, header).userId(user).name("").limit());
        request(user, new AnswerPartyInvitationEncoder().wrapAndApplyHeader(request, 0, header)
            .partyId(1 + leader / PARTY_SIZE).isAccepted(BooleanType.TRUE).limit());
    }

    private void request(final int user, final int length)
    {
        session.send((it) -> it.request(user, ++requestSeqs[user], request, length));
        request.setMemory(0, length, (byte)0);
    }

    private static void send(final TestNode node, final ToIntBiFunction<UnsafeBuffer, Integer> command)
    {
        node.send((it) -> it.add(command));
        node.receive(0, (buffer, at) -> at);
    }

    private static Stream<Table> tablesOf(final Engine engine)
    {
        return IntStream.range(0, engine.tables().count()).mapToObj(engine.tables()::get);
    }

    private static long bytesOf(final Engine engine)
    {
        return tablesOf(engine).mapToLong(Table::bytes).sum();
    }
}

package io.muster.session.chat;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.ChatAdvancedDecoder;
import io.muster.codecs.ChatAppendedEncoder;
import io.muster.codecs.ChatEndedDecoder;
import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.ChatFollowedDecoder;
import io.muster.codecs.ChatKind;
import io.muster.codecs.ChatPostedDecoder;
import io.muster.codecs.FetchChatDecoder;
import io.muster.codecs.FollowChatEncoder;
import io.muster.codecs.FriendRelation;
import io.muster.codecs.FriendsLoadedEncoder;
import io.muster.codecs.GuildMembershipDecoder;
import io.muster.codecs.GuildPermission;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PostChatDecoder;
import io.muster.codecs.ReadChatEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SendChatEncoder;
import io.muster.codecs.UserGuildChangedEncoder;
import io.muster.codecs.UserMuteChangedEncoder;
import io.muster.codecs.UserPartyChangedEncoder;
import io.muster.codecs.guild.GuildPermissions;
import io.muster.codecs.world.ChatChannels;
import io.muster.session.FakeBackend;
import io.muster.session.RawPlayer;
import io.muster.session.ScriptedWorld;
import io.muster.session.SessionFixture;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.Collections;

import static io.muster.codecs.ChatKind.GUILD;
import static io.muster.codecs.ChatKind.INBOX;
import static io.muster.codecs.ChatKind.NAMED;
import static io.muster.codecs.ChatKind.PARTY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ChatCallsTest
{
    private static final long USER = 11;
    private static final long GROUP = 5;
    private static final long FRIEND = 8;
    private static final long BLOCKED = 9;
    private static final long LOBBY = ChatChannels.parse("lobby");
    private static final int SECOND_MS = 1_000;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder received = new MessageHeaderDecoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final SessionFixture fixture = new SessionFixture();
    private final ScriptedWorld world = new ScriptedWorld(fixture);
    private final RawPlayer player = fixture.connect();

    private long callId = 100;

    @BeforeEach
    void logIn()
    {
        world.slots(20);
        world.logIn(player, USER);
    }

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldRefuseAMutedSenderEverywhereButLetItRead()
    {
        final long untilMs = Long.MAX_VALUE - 1;
        mute(0, untilMs);

        send(NAMED, 0);
        final CallRefusedDecoder refusal = expectRefused(RefusalCode.MUTED);
        assertEquals(untilMs, refusal.untilMs());
        assertEquals("insults", refusal.detail());
        send(INBOX, FRIEND);
        expectRefused(RefusalCode.MUTED);
        read(NAMED, 0);
        assertEquals(LOBBY, awaitFetch().channelId());

        mute(0, 0);
        send(NAMED, 0);
        assertEquals(LOBBY, awaitPost().channelId());
    }

    @Test
    void shouldHoldTheMuteOfAChannelOnlyThere()
    {
        mute(LOBBY, Long.MAX_VALUE);

        send(NAMED, 0);
        assertEquals(0, expectRefused(RefusalCode.MUTED).untilMs());
        send(INBOX, FRIEND);
        assertEquals(ChatChannels.of(INBOX, FRIEND), awaitPost().channelId());
    }

    @Test
    void shouldAdmitOnlyMembersToTheChannelOfAGuild()
    {
        fixture.advance(SECOND_MS);
        assertClosed(GUILD, GROUP);

        enterGuild(GROUP, GuildPermissions.bit(GuildPermission.CHAT));
        assertOpen(GUILD);
        assertClosed(GUILD, GROUP + 1);
        assertClosed(PARTY, GROUP);

        enterGuild(GROUP, 0);
        send(GUILD, GROUP);
        expectRefused(RefusalCode.CHAT_READ_ONLY);

        enterGuild(0, 0);
        assertEnded(GUILD);
    }

    @Test
    void shouldAdmitOnlyMembersToTheChannelOfAParty()
    {
        fixture.advance(SECOND_MS);
        assertClosed(PARTY, 0);

        enterParty(GROUP);
        assertOpen(PARTY);
        assertClosed(PARTY, GROUP + 1);
        assertClosed(GUILD, GROUP);

        enterParty(0);
        assertEnded(PARTY);
    }

    @Test
    void shouldReadTheOwnInboxWhateverAccountACallNames()
    {
        read(INBOX, FRIEND);

        assertEquals(ChatChannels.of(INBOX, ScriptedWorld.ACCOUNT_ID), awaitFetch().channelId());
    }

    @Test
    void shouldSendNoTextOfABlockedAccountBeforeOrAfterTheBlocksAreLoaded()
    {
        follow(NAMED, 0);
        expect(ChatFollowedDecoder.TEMPLATE_ID);
        read(NAMED, 0);
        final long connectionId = awaitFetch().connectionId();

        append(LOBBY, 1, BLOCKED);
        loadBlocks(connectionId);
        fixture.advance(SECOND_MS);
        assertAdvanced(1, BooleanType.FALSE);

        append(LOBBY, 2, BLOCKED);
        assertAdvanced(2, BooleanType.TRUE);
        append(LOBBY, 3, FRIEND);
        expect(ChatPostedDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldPassOnTheRepeatsOfASendOnlyAtThePaceOfTheSdk()
    {
        final byte[] send = sendOf(NAMED, 0);

        assertEquals(3, postsAfterTenTimes(send), "the send, and a burst of two repeats");
        fixture.advance(SECOND_MS);
        assertEquals(1, postsAfterTenTimes(send));
    }

    private long postsAfterTenTimes(final byte[] send)
    {
        fixture.backend.packets.clear();
        Collections.nCopies(10, send).forEach(player::sendMessage);
        follow(NAMED, 0);
        expect(ChatFollowedDecoder.TEMPLATE_ID);
        return postsOf(fixture);
    }

    private static long postsOf(final SessionFixture node)
    {
        return node.backend.packets.stream().filter((it) -> it.templateId() == PostChatDecoder.TEMPLATE_ID).count();
    }

    @Test
    void shouldLetOnlyAccountsSendIfVisitorChatIsOff()
    {
        try (SessionFixture node = new SessionFixture("session.visitorChat", "false"))
        {
            final RawPlayer visitor = node.loggedIn(USER + 1);
            final RawPlayer account = node.connect();
            final ScriptedWorld worldOfNode = new ScriptedWorld(node);
            worldOfNode.slots(20);
            worldOfNode.logIn(account, USER);

            visitor.sendMessage(sendOf(NAMED, 0));
            worldOfNode.expectCallRefused(visitor, callId, RefusalCode.ACCOUNT_REQUIRED);
            assertEquals(0, postsOf(node));
            account.sendMessage(sendOf(NAMED, 0));
            node.await(() -> postsOf(node) == 1);
        }
    }

    private void assertOpen(final ChatKind kind)
    {
        final long channelId = ChatChannels.of(kind, GROUP);
        send(kind, GROUP);
        assertEquals(channelId, awaitPost().channelId());
        read(kind, GROUP);
        assertEquals(channelId, awaitFetch().channelId());
        follow(kind, GROUP);
        expect(ChatFollowedDecoder.TEMPLATE_ID);
        append(channelId, 1, 0);
        expect(ChatPostedDecoder.TEMPLATE_ID);
    }

    private void assertClosed(final ChatKind kind, final long key)
    {
        send(kind, key);
        expectRefused(RefusalCode.CHAT_NOT_MEMBER);
        read(kind, key);
        expectRefused(RefusalCode.CHAT_NOT_MEMBER);
        follow(kind, key);
        expectRefused(RefusalCode.CHAT_NOT_MEMBER);
    }

    /** A message that arrives before the sweep has ended the channel must not reach the former member. */
    private void assertEnded(final ChatKind kind)
    {
        append(ChatChannels.of(kind, GROUP), 2, 0);
        fixture.advance(SECOND_MS);
        expect(ChatEndedDecoder.TEMPLATE_ID);
        assertClosed(kind, GROUP);
    }

    private void assertAdvanced(final long number, final BooleanType isHidden)
    {
        final ChatAdvancedDecoder notice =
            new ChatAdvancedDecoder().wrapAndApplyHeader(expect(ChatAdvancedDecoder.TEMPLATE_ID), 0, received);
        assertEquals(number, notice.number());
        assertEquals(isHidden, notice.isHidden());
    }

    private void send(final ChatKind kind, final long key)
    {
        player.sendMessage(sendOf(kind, key));
    }

    private byte[] sendOf(final ChatKind kind, final long key)
    {
        final byte[] text = ("text " + ++callId).getBytes(StandardCharsets.UTF_8);
        return ScriptedWorld.bytesOf(buffer,
            new SendChatEncoder().wrapAndApplyHeader(buffer, 0, header).callId(callId).attempt((short)0)
            .messageId(callId).key(key).kind(kind).name(nameOf(kind)).putText(text, 0, text.length).limit());
    }

    private void read(final ChatKind kind, final long key)
    {
        call(new ReadChatEncoder().wrapAndApplyHeader(buffer, 0, header).callId(++callId).attempt((short)0).key(key)
            .number(0).kind(kind).isAscending(BooleanType.TRUE).messagesMax((short)1).name(nameOf(kind)).limit());
    }

    private void follow(final ChatKind kind, final long key)
    {
        call(new FollowChatEncoder().wrapAndApplyHeader(buffer, 0, header).callId(++callId).attempt((short)0).key(key)
            .kind(kind).name(nameOf(kind)).limit());
    }

    private static String nameOf(final ChatKind kind)
    {
        return kind == NAMED ? "Lobby" : "";
    }

    private void call(final int length)
    {
        player.sendMessage(ScriptedWorld.bytesOf(buffer, length));
    }

    private void mute(final long channelId, final long untilMs)
    {
        event(new UserMuteChangedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .userId(USER).channelId(channelId).untilMs(untilMs).reason("insults").encodedLength());
    }

    private void enterGuild(final long guildId, final int permissions)
    {
        event(new UserGuildChangedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .userId(USER).guildId(guildId).permissions(permissions).rank((short)0).encodedLength());
        expect(GuildMembershipDecoder.TEMPLATE_ID);
    }

    private void enterParty(final long partyId)
    {
        event(new UserPartyChangedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .userId(USER).partyId(partyId).encodedLength());
    }

    private void event(final int bodyLength)
    {
        fixture.backend.enqueueEvent(buffer, bodyLength);
        fixture.step();
    }

    private void append(final long channelId, final long number, final long senderId)
    {
        packet(new ChatAppendedEncoder().wrapAndApplyHeader(buffer, 0, header).channelId(channelId).number(number)
            .timeMs(1).accountId(senderId).userId(1).subject(0).kind(ChatEntryKind.TEXT).text("hi").encodedLength());
    }

    private void loadBlocks(final long connectionId)
    {
        final FriendsLoadedEncoder list = new FriendsLoadedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .connectionId(connectionId).loadId(1).callId(0).version(1).code(RefusalCode.NONE);
        list.relationsCount(1).next().accountId(BLOCKED).relation(FriendRelation.BLOCKED);
        packet(list.encodedLength());
    }

    private void packet(final int bodyLength)
    {
        fixture.backend.enqueuePacket(buffer, bodyLength);
        fixture.step();
    }

    private DirectBuffer expect(final int templateId)
    {
        return new UnsafeBuffer(fixture.expectMessage(player, templateId).bytes());
    }

    private CallRefusedDecoder expectRefused(final RefusalCode code)
    {
        final CallRefusedDecoder refusal = world.expectCallRefused(player, callId, code);
        assertTrue(fixture.backend.packets.stream().map(FakeBackend.SentMessage::templateId)
            .noneMatch((id) -> id == PostChatDecoder.TEMPLATE_ID || id == FetchChatDecoder.TEMPLATE_ID));
        return refusal;
    }

    private PostChatDecoder awaitPost()
    {
        return new PostChatDecoder().wrapAndApplyHeader(awaitPacket(PostChatDecoder.TEMPLATE_ID), 0, received);
    }

    private FetchChatDecoder awaitFetch()
    {
        return new FetchChatDecoder().wrapAndApplyHeader(awaitPacket(FetchChatDecoder.TEMPLATE_ID), 0, received);
    }

    /** Skips the watches, checks and loads that the node sends by itself. */
    private DirectBuffer awaitPacket(final int templateId)
    {
        FakeBackend.SentMessage packet = fixture.packet();
        while (packet.templateId() != templateId)
        {
            packet = fixture.packet();
        }
        return packet.buffer();
    }
}

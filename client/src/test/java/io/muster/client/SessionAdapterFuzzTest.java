package io.muster.client;

import io.muster.client.fake.SimulatedClock;
import io.muster.client.room.RoomQuery;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.AccountAcceptedEncoder;
import io.muster.codecs.AccountDescribedEncoder;
import io.muster.codecs.AttachedEncoder;
import io.muster.codecs.AttributeKind;
import io.muster.codecs.BalancesReadEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRefusedEncoder;
import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.ChatPostedEncoder;
import io.muster.codecs.ChatReadEncoder;
import io.muster.codecs.ClosingEncoder;
import io.muster.codecs.CredentialConfirmedEncoder;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.DatagramsOfferedEncoder;
import io.muster.codecs.DocumentReadEncoder;
import io.muster.codecs.DocumentsListedEncoder;
import io.muster.codecs.FoundEncoder;
import io.muster.codecs.FriendRelation;
import io.muster.codecs.FriendsListedEncoder;
import io.muster.codecs.GuildChangedEncoder;
import io.muster.codecs.GuildOfferChangedEncoder;
import io.muster.codecs.GuildOffersFoundEncoder;
import io.muster.codecs.GuildRosterFoundEncoder;
import io.muster.codecs.GuildStatesChangedEncoder;
import io.muster.codecs.GuildsFoundEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardReadEncoder;
import io.muster.codecs.LeaderboardsListedEncoder;
import io.muster.codecs.ListedRoomEncoder;
import io.muster.codecs.MatchFoundEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NameChangedEncoder;
import io.muster.codecs.NoticesReadEncoder;
import io.muster.codecs.OutagesEncoder;
import io.muster.codecs.OutputEncoder;
import io.muster.codecs.PartyChangedEncoder;
import io.muster.codecs.PartyInvitationsChangedEncoder;
import io.muster.codecs.PartyMembersNamedEncoder;
import io.muster.codecs.ProfilesReadEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedEncoder;
import io.muster.codecs.RoomsChangedEncoder;
import io.muster.codecs.RoomsFoundEncoder;
import io.muster.codecs.SeatClosedEncoder;
import io.muster.codecs.SeatGrantedEncoder;
import io.muster.codecs.ServiceRepliedEncoder;
import io.muster.codecs.SessionNodesEncoder;
import io.muster.codecs.StateEncoder;
import io.muster.codecs.TicketEndedEncoder;
import io.muster.codecs.TicketRestoredEncoder;
import io.muster.codecs.TicketState;
import io.muster.codecs.TicketStatusEncoder;
import io.muster.codecs.VersionFileReadEncoder;
import io.muster.codecs.WelcomeEncoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.fuzz.FrameMutator;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.player.Messages.Find;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.IntStream;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A player never throws for a mutated frame of its session node, and disconnects after an invalid one. */
@Tag("simulation")
class SessionAdapterFuzzTest implements PlayerListener
{
    private static final Flow RECEIVED = Flow.of("session,master,replica,world>player");
    private static final int CONNECTIONS = Boolean.getBoolean("broad") ? 1_000 : 300;
    private static final int FRAMES_MAX = 100;
    private static final int OUTPUT_ONE_IN = 10;
    private static final long INSTANCE = 70;
    private static final long TICKET = 5;
    private static final byte[] BYTES = { 1, 2, 3 };

    private final FrameMutator mutator = new FrameMutator();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final int[] templateIds = IntStream.range(0, 1 << Short.SIZE)
        .filter((id) -> FRAMES.flowOf(id) != null && RECEIVED.admits(FRAMES.flowOf(id))).toArray();
    private int outputs;
    private int invalid;

    @Test
    void shouldSurviveAnyFrame() throws IOException
    {
        try (ServerSocket node = new ServerSocket(0, 0, InetAddress.getLoopbackAddress()))
        {
            final ClientSettings settings = new ClientSettings();
            settings.sessionNodes = List.of(new SessionNode(0, "127.0.0.1", node.getLocalPort()));
            settings.seed = SimulatedClock.SEED;
            for (int i = 0; i < CONNECTIONS; i++)
            {
                assertDoesNotThrow(() -> runConnection(settings, node), mutator::toString);
            }
        }

        assertTrue(outputs > CONNECTIONS / 10, outputs + " outputs, " + mutator);
        assertTrue(invalid > CONNECTIONS / 10, invalid + " invalid frames, " + mutator);
    }

    @Override
    public void onOutput(final Player player, final Output output)
    {
        outputs++;
    }

    /** The socket only lets the player connect. Frames are passed to it directly. */
    private void runConnection(final ClientSettings settings, final ServerSocket node) throws IOException
    {
        try (Client client = new Client(settings))
        {
            final Player player = client.player(this);
            player.login("ada");
            player.poll(client.nowNs());
            while (player.state() == PlayerState.CONNECTING)
            {
                client.poll(client.nowNs());
            }
            final Socket accepted = node.accept();
            try (accepted)
            {
                play(player);
            }
            // The next connection may go to any of these, and an invalid port would throw in Client.poll.
            client.sessionNodes().forEach((it) -> InetSocketAddress.createUnresolved(it.host(), it.tcpPort()));
        }
    }

    private void play(final Player player)
    {
        final RecordingRooms rooms = new RecordingRooms();
        player.rooms().watch(RoomQuery.of("arena"), rooms);
        receive(player, WelcomeEncoder.TEMPLATE_ID, 1, false);
        if (mutator.random().nextBoolean())
        {
            player.rooms().find(RoomQuery.of("arena"), rooms);
        }
        for (int i = 1; i <= FRAMES_MAX && player.state() == PlayerState.ATTACHED; i++)
        {
            player.tickets().submit(new TicketRequest(TICKET, "duel", new PlayerAttributes()), new TicketListener()
            {
            });
            player.request(new Find().gameType("arena").instancesMax(1));
            player.join(INSTANCE);
            player.input(buffer, 0, 1);
            player.store().balances();
            player.store().read("saves", "first");
            player.store().list("saves");
            player.account().describe();
            // Outputs keep their share, however many messages the schema has.
            final int templateId = mutator.random().nextInt(OUTPUT_ONE_IN) == 0 ?
                OutputEncoder.TEMPLATE_ID : templateIds[mutator.random().nextInt(templateIds.length)];
            // These two usually end the connection, so they come late.
            if (i > FRAMES_MAX / 2 || templateId != WelcomeEncoder.TEMPLATE_ID &&
                templateId != ClosingEncoder.TEMPLATE_ID)
            {
                receive(player, templateId, i, i > FRAMES_MAX / 2);
            }
        }
    }

    private int encodeOfService(final int templateId, final long callId)
    {
        if (templateId == ServiceRepliedEncoder.TEMPLATE_ID)
        {
            return new ServiceRepliedEncoder().wrapAndApplyHeader(buffer, 0, header).callId(callId).result("7").limit();
        }
        final NoticesReadEncoder page = new NoticesReadEncoder().wrapAndApplyHeader(buffer, 0, header).callId(callId);
        page.noticesCount(1).next().number(1).name("Gift").contents("{}");
        return page.limit();
    }

    private void receive(final Player player, final int templateId, final long seq, final boolean mayBeInvalid)
    {
        final int length = encode(templateId, seq);
        assertTrue(FRAMES.isWhole(buffer, 0, length));
        DirectBuffer frame = mutator.mutate(buffer, length);
        while (!mayBeInvalid && !isValid(frame))
        {
            frame = mutator.mutate(buffer, length);
        }
        player.session.onFrame(frame);
        if (!isValid(frame))
        {
            invalid++;
            assertEquals(PlayerState.WAITING, player.state());
        }
    }

    /** An unknown message of a later version is valid, and ignored. */
    private static boolean isValid(final DirectBuffer frame)
    {
        final RefusalCode code = FRAMES.check(RECEIVED, frame, 0, frame.capacity());
        return code == RefusalCode.NONE || code == RefusalCode.TEMPLATE_UNKNOWN &&
            new MessageHeaderDecoder().wrap(frame, 0).version() > MessageHeaderDecoder.SCHEMA_VERSION;
    }

    /** Encodes a valid message, and returns its length. */
    private int encode(final int templateId, final long seq)
    {
        final long small = mutator.random().nextInt(1, 4);
        final RefusalCode code = RefusalCode.values()[mutator.random().nextInt(RefusalCode.values().length)];
        buffer.setMemory(0, buffer.capacity(), (byte)0);
        return switch (templateId)
        {
            case SessionNodesEncoder.TEMPLATE_ID -> encodeSessionNodes();
            case DatagramsOfferedEncoder.TEMPLATE_ID -> new DatagramsOfferedEncoder()
                .wrapAndApplyHeader(buffer, 0, header).port(1).host("127.0.0.1").putSecret(BYTES, 0, 3)
                .putCertificateHashes(BYTES, 0, 3).limit();
            case FoundEncoder.TEMPLATE_ID -> encodeFound(small);
            case WelcomeEncoder.TEMPLATE_ID -> new WelcomeEncoder().wrapAndApplyHeader(buffer, 0, header)
                .userId(9).instanceId(INSTANCE).heartbeatMs(1_000).gameType("arena").putKey(BYTES, 0, 3).limit();
            case RefusedEncoder.TEMPLATE_ID -> new RefusedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .requestSeq(small - 1).queryId(seq % 2).code(code).sentence("no").limit();
            case ClosingEncoder.TEMPLATE_ID ->
                new ClosingEncoder().wrapAndApplyHeader(buffer, 0, header).code(code).sentence("no").limit();
            case SeatGrantedEncoder.TEMPLATE_ID -> new SeatGrantedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .requestSeq(small).eventSeq(seq).instanceId(INSTANCE).gameType("arena").limit();
            case SeatClosedEncoder.TEMPLATE_ID -> new SeatClosedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .requestSeq(small).eventSeq(seq).instanceId(INSTANCE).text("no").limit();
            case AttachedEncoder.TEMPLATE_ID -> new AttachedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(INSTANCE).ackedInputSeq(small).limit();
            case OutagesEncoder.TEMPLATE_ID -> new OutagesEncoder().wrapAndApplyHeader(buffer, 0, header)
                .isStoreAway(BooleanType.get((short)small)).limit();
            case OutputEncoder.TEMPLATE_ID -> new OutputEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(INSTANCE).outputSeq(small).ackedInputSeq(small).putPayload(BYTES, 0, 3).limit();
            case StateEncoder.TEMPLATE_ID -> new StateEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(INSTANCE).stateSeq(seq).putPayload(BYTES, 0, 3).limit();
            case TicketStatusEncoder.TEMPLATE_ID -> new TicketStatusEncoder().wrapAndApplyHeader(buffer, 0, header)
                .ticketId(TICKET).matchId(small).code(code).state(TicketState.get((short)small)).detail("n").limit();
            case PartyChangedEncoder.TEMPLATE_ID, PartyMembersNamedEncoder.TEMPLATE_ID,
                PartyInvitationsChangedEncoder.TEMPLATE_ID -> encodeParty(templateId, seq);
            case TicketRestoredEncoder.TEMPLATE_ID -> encodeRestoredTicket(seq);
            case TicketEndedEncoder.TEMPLATE_ID -> new TicketEndedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .eventSeq(seq).ticketId(TICKET).code(code).text("no").limit();
            case MatchFoundEncoder.TEMPLATE_ID -> new MatchFoundEncoder().wrapAndApplyHeader(buffer, 0, header)
                .eventSeq(seq).queue(Keyword.of("duel")).region("eu").limit();
            case NameChangedEncoder.TEMPLATE_ID ->
                new NameChangedEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(seq).name("ada").limit();
            case CredentialConfirmedEncoder.TEMPLATE_ID ->
                new CredentialConfirmedEncoder().wrapAndApplyHeader(buffer, 0, header).callId(seq).limit();
            case AccountAcceptedEncoder.TEMPLATE_ID ->
                new AccountAcceptedEncoder().wrapAndApplyHeader(buffer, 0, header).callId(seq).name("ada")
                .putToken(BYTES, 0, 3).limit();
            case CallRefusedEncoder.TEMPLATE_ID -> new CallRefusedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .callId(seq).code(code).detail("no").limit();
            case ChatPostedEncoder.TEMPLATE_ID -> new ChatPostedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .number(seq).kind(ChatEntryKind.TEXT).text("hi").limit();
            case ChatReadEncoder.TEMPLATE_ID -> encodeChatPage(seq);
            case DocumentReadEncoder.TEMPLATE_ID -> new DocumentReadEncoder().wrapAndApplyHeader(buffer, 0, header)
                .callId(seq).totalBytes(3 * (int)small).putPart(BYTES, 0, 3).limit();
            case AccountDescribedEncoder.TEMPLATE_ID, DocumentsListedEncoder.TEMPLATE_ID,
                ProfilesReadEncoder.TEMPLATE_ID, BalancesReadEncoder.TEMPLATE_ID -> encodeListOfCall(templateId, seq);
            case FriendsListedEncoder.TEMPLATE_ID -> encodeFriends(seq);
            case LeaderboardsListedEncoder.TEMPLATE_ID, LeaderboardReadEncoder.TEMPLATE_ID ->
                encodeLeaderboard(templateId, seq);
            case VersionFileReadEncoder.TEMPLATE_ID -> new VersionFileReadEncoder()
                .wrapAndApplyHeader(buffer, 0, header).queryId(seq).putPart(BYTES, 0, 3).limit();
            case ServiceRepliedEncoder.TEMPLATE_ID, NoticesReadEncoder.TEMPLATE_ID -> encodeOfService(templateId, seq);
            case ListedRoomEncoder.TEMPLATE_ID -> encodeRoom(buffer);
            case RoomsFoundEncoder.TEMPLATE_ID, RoomsChangedEncoder.TEMPLATE_ID -> encodeRooms(templateId, small);
            case GuildOfferChangedEncoder.TEMPLATE_ID -> new GuildOfferChangedEncoder()
                .wrapAndApplyHeader(buffer, 0, header).eventSeq(seq).guildName("Owls").limit();
            case GuildChangedEncoder.TEMPLATE_ID ->
                new GuildChangedEncoder().wrapAndApplyHeader(buffer, 0, header).text("Owls").limit();
            case GuildStatesChangedEncoder.TEMPLATE_ID, GuildsFoundEncoder.TEMPLATE_ID,
                GuildRosterFoundEncoder.TEMPLATE_ID, GuildOffersFoundEncoder.TEMPLATE_ID -> encodeGuildList(templateId);
            default -> encodeBlock(templateId, seq);
        };
    }

    private int encodeLeaderboard(final int templateId, final long callId)
    {
        if (templateId == LeaderboardsListedEncoder.TEMPLATE_ID)
        {
            final LeaderboardsListedEncoder list = new LeaderboardsListedEncoder();
            list.wrapAndApplyHeader(buffer, 0, header).callId(callId).boardsCount(1).next().board(14).season(1);
            return list.limit();
        }
        final LeaderboardReadEncoder page = new LeaderboardReadEncoder().wrapAndApplyHeader(buffer, 0, header);
        page.callId(callId).entriesCount(1).next().accountId(7).rank(1).name("ada");
        return page.next("").limit();
    }

    private int encodeFriends(final long callId)
    {
        final FriendsListedEncoder message = new FriendsListedEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.callId(callId).relationsCount(1).next().accountId(7).relation(FriendRelation.INCOMING);
        return message.limit();
    }

    private int encodeGuildList(final int templateId)
    {
        return switch (templateId)
        {
            case GuildStatesChangedEncoder.TEMPLATE_ID ->
            {
                final GuildStatesChangedEncoder message = new GuildStatesChangedEncoder();
                message.wrapAndApplyHeader(buffer, 0, header).membersCount(1).next().accountId(7);
                yield message.limit();
            }
            case GuildsFoundEncoder.TEMPLATE_ID ->
            {
                final GuildsFoundEncoder message = new GuildsFoundEncoder();
                message.wrapAndApplyHeader(buffer, 0, header).guildsCount(1).next().name("Owls").description("");
                yield message.limit();
            }
            case GuildRosterFoundEncoder.TEMPLATE_ID ->
            {
                final GuildRosterFoundEncoder message = new GuildRosterFoundEncoder();
                message.wrapAndApplyHeader(buffer, 0, header).ranksCount(1).next().name("Leader");
                message.membersCount(1).next().accountId(7);
                message.name("Owls").description("");
                yield message.limit();
            }
            default ->
            {
                final GuildOffersFoundEncoder message = new GuildOffersFoundEncoder();
                message.wrapAndApplyHeader(buffer, 0, header).offersCount(1).next().accountId(7);
                yield message.limit();
            }
        };
    }

    private int encodeParty(final int templateId, final long seq)
    {
        if (templateId == PartyMembersNamedEncoder.TEMPLATE_ID)
        {
            final PartyMembersNamedEncoder names = new PartyMembersNamedEncoder().wrapAndApplyHeader(buffer, 0, header);
            names.eventSeq(seq).membersCount(1).next().userId(9).name("ada");
            return names.limit();
        }
        if (templateId == PartyInvitationsChangedEncoder.TEMPLATE_ID)
        {
            final PartyInvitationsChangedEncoder list =
                new PartyInvitationsChangedEncoder().wrapAndApplyHeader(buffer, 0, header);
            list.eventSeq(seq).invitationsCount(1).next().partyId(seq).leaderName("bob");
            return list.limit();
        }
        final PartyChangedEncoder state = new PartyChangedEncoder().wrapAndApplyHeader(buffer, 0, header);
        state.eventSeq(seq).partyId(3).ticketId(TICKET).membersCount(1).next().userId(9);
        state.invitedCount(1).next().userId(8);
        state.queuesCount(1).next().queue(Keyword.of("duel"));
        return state.putShared(BYTES, 0, 3).limit();
    }

    private int encodeChatPage(final long callId)
    {
        final ChatReadEncoder message = new ChatReadEncoder().wrapAndApplyHeader(buffer, 0, header).callId(callId);
        message.entriesCount(1).next().number(1).kind(ChatEntryKind.TEXT).text("hi");
        return message.limit();
    }

    private int encodeRestoredTicket(final long seq)
    {
        final TicketRestoredEncoder message =
            new TicketRestoredEncoder().wrapAndApplyHeader(buffer, 0, header).ticketId(TICKET).eventSeq(seq);
        message.queuesCount(1).next().queue(Keyword.of("duel"));
        message.partyCount(1).next().userId(9);
        return message.putAttributes(BYTES, 0, 3).limit();
    }

    private int encodeSessionNodes()
    {
        final SessionNodesEncoder message = new SessionNodesEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.nodesCount(1).next().nodeId(2).tcpPort(7_000).host("127.0.0.1");
        message.webSocketUrlsCount(1).next().nodeId(2).url("wss://play");
        message.senderNodeId(2).regionsCount(1).next().nodeId(2).region("eu");
        return message.limit();
    }

    private int encodeListOfCall(final int templateId, final long callId)
    {
        if (templateId == BalancesReadEncoder.TEMPLATE_ID)
        {
            final BalancesReadEncoder message = new BalancesReadEncoder().wrapAndApplyHeader(buffer, 0, header);
            message.callId(callId).balancesCount(1).next().amount(5).asset("coins");
            return message.limit();
        }
        if (templateId == ProfilesReadEncoder.TEMPLATE_ID)
        {
            final ProfilesReadEncoder message = new ProfilesReadEncoder().wrapAndApplyHeader(buffer, 0, header);
            message.callId(callId).profilesCount(1).next().accountId(7).name("ada");
            return message.limit();
        }
        if (templateId == DocumentsListedEncoder.TEMPLATE_ID)
        {
            final DocumentsListedEncoder message = new DocumentsListedEncoder().wrapAndApplyHeader(buffer, 0, header);
            message.callId(callId).documentsCount(1).next().version(1).name("first");
            return message.limit();
        }
        final AccountDescribedEncoder message = new AccountDescribedEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.callId(callId).credentialsCount(1).next().kind(CredentialKind.DEVICE).label("");
        return message.name("ada").limit();
    }

    private int encodeRooms(final int templateId, final long queryId)
    {
        final ExpandableArrayBuffer room = new ExpandableArrayBuffer();
        final int length = encodeRoom(room);
        if (templateId == RoomsFoundEncoder.TEMPLATE_ID)
        {
            final RoomsFoundEncoder message = new RoomsFoundEncoder().wrapAndApplyHeader(buffer, 0, header);
            message.queryId(queryId).roomsCount(1).next().putRoom(room, 0, length);
            return message.limit();
        }
        final RoomsChangedEncoder message = new RoomsChangedEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.queryId((1L << 40) + 1).removedCount(1).next().instanceId(INSTANCE);
        message.roomsCount(1).next().putRoom(room, 0, length);
        return message.limit();
    }

    private int encodeRoom(final ExpandableArrayBuffer target)
    {
        final ListedRoomEncoder room = new ListedRoomEncoder().wrapAndApplyHeader(target, 0, header);
        room.instanceId(INSTANCE).attributesCount(1).next()
            .name(Keyword.of("map")).value(Keyword.of("dunes")).kind(AttributeKind.KEYWORD);
        room.tagsCount(1).next().name(Keyword.of("fresh"));
        return room.putLabel(BYTES, 0, 3).region("eu").limit();
    }

    private int encodeFound(final long queryId)
    {
        final FoundEncoder message = new FoundEncoder().wrapAndApplyHeader(buffer, 0, header).queryId(queryId);
        message.instancesCount(1).next().instanceId(INSTANCE);
        return message.limit();
    }

    /** Encodes a message whose groups and data are empty. Most of them begin with a sequence number. */
    private int encodeBlock(final int templateId, final long seq)
    {
        final int blockLength = FRAMES.blockLength(templateId, MessageHeaderEncoder.SCHEMA_VERSION);
        header.wrap(buffer, 0).blockLength(blockLength).templateId(templateId)
            .schemaId(MessageHeaderEncoder.SCHEMA_ID).version(MessageHeaderEncoder.SCHEMA_VERSION);
        buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, seq, ByteOrder.LITTLE_ENDIAN);
        int length = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        while (!FRAMES.isWhole(buffer, 0, length))
        {
            length += Short.BYTES;
            // Even an empty group must name the length of its entries, which is found by trial.
            for (short bytes = 1; FRAMES.check(RECEIVED, buffer, 0, length) == RefusalCode.FRAME_MALFORMED; bytes++)
            {
                buffer.putShort(length - 2 * Short.BYTES, bytes, ByteOrder.LITTLE_ENDIAN);
            }
        }
        return length;
    }
}

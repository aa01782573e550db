package io.muster.failover.fault.peer;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.ConnectRequestEncoder;
import io.aeron.archive.codecs.PurgeRecordingRequestEncoder;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.muster.codecs.AppliedEncoder;
import io.muster.codecs.AttachSeatEncoder;
import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.LeaderTermEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.QueryRefusedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RegisterNodeEncoder;
import io.muster.codecs.SeatOutputEncoder;
import io.muster.codecs.StreamIds;
import io.muster.node.settings.MasterMembers.ReplicaPort;
import io.muster.operations.local.NodeSpec;
import org.agrona.ExpandableArrayBuffer;

import java.util.List;

/** Messages that would do damage if a node accepted them: each is well-formed, and for a port of its kind of node. */
public final class ForgedMessages
{
    /**
     * A message for one port.
     *
     * @param effect what it would do.
     */
    public record ForgedMessage(String effect, int port, ForgedStream stream)
    {
    }

    private static final int NODE_ID = 21;
    private static final int ARCHIVE_STREAM = AeronArchive.Configuration.CONTROL_STREAM_ID_DEFAULT;
    private static final int INGRESS_STREAM = AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT;
    private static final int CONSENSUS_STREAM = ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT;
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final io.aeron.cluster.codecs.MessageHeaderEncoder clusterHeader =
        new io.aeron.cluster.codecs.MessageHeaderEncoder();
    private final io.aeron.archive.codecs.MessageHeaderEncoder archiveHeader =
        new io.aeron.archive.codecs.MessageHeaderEncoder();
    private final String replyChannel;

    private ForgedMessages(final int replyPort)
    {
        replyChannel = "aeron:udp?endpoint=127.0.0.1:" + replyPort;
    }

    /** Returns messages for every UDP port of a node that is always open. @param replyPort receives the replies. */
    public static List<ForgedMessage> of(final NodeSpec node, final int replyPort)
    {
        final ForgedMessages messages = new ForgedMessages(replyPort);
        return switch (node.kind())
        {
            case MASTER -> messages.forMaster(node.firstPort());
            case SESSION -> List.of(messages.leaderTerm(node), messages.queryResult(node), messages.output(node));
            case GAME -> List.of(messages.leaderTerm(node), messages.attachSeat(node));
            case MATCH, WORLD -> List.of(messages.leaderTerm(node));
        };
    }

    private List<ForgedMessage> forMaster(final int firstPort)
    {
        return List.of(
            connect(firstPort + ReplicaPort.INGRESS.ordinal()),
            registration(firstPort + ReplicaPort.INGRESS.ordinal()),
            vote(firstPort + ReplicaPort.CONSENSUS.ordinal()),
            archiveSession(firstPort + ReplicaPort.ARCHIVE.ordinal()),
            purge(firstPort + ReplicaPort.ARCHIVE.ordinal()),
            query(firstPort + ReplicaPort.QUERIES.ordinal()),
            applied(firstPort + ReplicaPort.WITNESS.ordinal()));
    }

    private ForgedMessage connect(final int port)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final SessionConnectRequestEncoder message = new SessionConnectRequestEncoder()
            .wrapAndApplyHeader(buffer, 0, clusterHeader)
            .correlationId(1)
            .responseStreamId(AeronCluster.Configuration.EGRESS_STREAM_ID_DEFAULT)
            .version(AeronCluster.Configuration.PROTOCOL_SEMANTIC_VERSION)
            .responseChannel(replyChannel)
            .putEncodedCredentials(new byte[0], 0, 0)
            .clientInfo("");
        return forged("open a session of the cluster", port, INGRESS_STREAM, buffer, HEADER + message.encodedLength());
    }

    /** The registration locks out the game node with this id, and uses the session that another node has opened. */
    private ForgedMessage registration(final int port)
    {
        final ExpandableArrayBuffer command = new ExpandableArrayBuffer();
        final RegisterNodeEncoder register = new RegisterNodeEncoder().wrapAndApplyHeader(command, 0, header)
            .capacity(1).tcpPort(1).webSocketPort(1).kind(NodeKind.SESSION)
            .featureLevel(MessageHeaderEncoder.SCHEMA_VERSION).build("");
        register.gameTypesCount(0);
        register.eventEndpoint("127.0.0.1:9").playEndpoint("127.0.0.1:9").playerHost("");

        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        new SessionMessageHeaderEncoder().wrapAndApplyHeader(buffer, 0, clusterHeader)
            .leadershipTermId(0).clusterSessionId(1).timestamp(0);
        final CommandBatchEncoder batch = new CommandBatchEncoder()
            .wrapAndApplyHeader(buffer, AeronCluster.SESSION_HEADER_LENGTH, header)
            .incarnation(Long.MAX_VALUE).firstCommandSeq(1).ackedEventSeq(0).nodeId(NODE_ID);
        batch.commandsCount(1).next().putMessage(command, 0, HEADER + register.encodedLength());
        return forged("register as a node", port, INGRESS_STREAM, buffer,
            AeronCluster.SESSION_HEADER_LENGTH + HEADER + batch.encodedLength());
    }

    private ForgedMessage vote(final int port)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final RequestVoteEncoder message = new RequestVoteEncoder().wrapAndApplyHeader(buffer, 0, clusterHeader)
            .logLeadershipTermId(0).logPosition(0).candidateTermId(Integer.MAX_VALUE).candidateMemberId(-1)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
        return forged("start an election", port, CONSENSUS_STREAM, buffer, HEADER + message.encodedLength());
    }

    private ForgedMessage archiveSession(final int port)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final ConnectRequestEncoder message = new ConnectRequestEncoder().wrapAndApplyHeader(buffer, 0, archiveHeader)
            .correlationId(1)
            .responseStreamId(AeronArchive.Configuration.CONTROL_RESPONSE_STREAM_ID_DEFAULT)
            .version(AeronArchive.Configuration.PROTOCOL_SEMANTIC_VERSION)
            .responseChannel(replyChannel);
        return forged("open a session of the archive", port, ARCHIVE_STREAM, buffer, HEADER + message.encodedLength());
    }

    private ForgedMessage purge(final int port)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final PurgeRecordingRequestEncoder message = new PurgeRecordingRequestEncoder()
            .wrapAndApplyHeader(buffer, 0, archiveHeader).controlSessionId(1).correlationId(2).recordingId(0);
        return forged("delete the log", port, ARCHIVE_STREAM, buffer, HEADER + message.encodedLength());
    }

    /** A refusal is short, and a replica counts it as malformed, since only replicas may send it. */
    private ForgedMessage query(final int port)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return forged("query the users", port, StreamIds.QUERIES, buffer, queryRefused(buffer));
    }

    private int queryRefused(final ExpandableArrayBuffer buffer)
    {
        final QueryRefusedEncoder message = new QueryRefusedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .queryId(1).position(Long.MAX_VALUE).code(RefusalCode.QUERIES_FULL).known("");
        return HEADER + message.encodedLength();
    }

    private ForgedMessage applied(final int port)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        new AppliedEncoder().wrapAndApplyHeader(buffer, 0, header).position(Long.MAX_VALUE).digest(1).memberId(1);
        return forged("end a replica", port, StreamIds.WITNESS, buffer, HEADER + AppliedEncoder.BLOCK_LENGTH);
    }

    private ForgedMessage leaderTerm(final NodeSpec node)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        new LeaderTermEncoder().wrapAndApplyHeader(buffer, 0, header)
            .leadershipTermId(Long.MAX_VALUE).nodeId(node.nodeId());
        return forged("separate a node from the master", node.eventPort(), StreamIds.EVENTS, buffer,
            HEADER + LeaderTermEncoder.BLOCK_LENGTH);
    }

    private ForgedMessage queryResult(final NodeSpec node)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return forged(
            "answer a query", node.eventPort(), StreamIds.QUERY_RESULTS, buffer, queryRefused(buffer));
    }

    private ForgedMessage attachSeat(final NodeSpec node)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        new AttachSeatEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(1).userId(1).outputSeq(0).nodeId(NODE_ID).attachment(Integer.MAX_VALUE)
            .playerVersion((short)2).eventSeq(0);
        return forged(
            "take a seat", node.playPort(), StreamIds.PLAY, buffer, HEADER + AttachSeatEncoder.BLOCK_LENGTH);
    }

    private ForgedMessage output(final NodeSpec node)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final SeatOutputEncoder message = new SeatOutputEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(1).userId(1).outputSeq(1).ackedInputSeq(Long.MAX_VALUE).tick(0)
            .putPayload(new byte[1], 0, 1);
        return forged(
            "send an output to a player", node.playPort(), StreamIds.PLAY, buffer, HEADER + message.encodedLength());
    }

    private static ForgedMessage forged(
        final String effect, final int port, final int streamId, final ExpandableArrayBuffer message, final int length)
    {
        return new ForgedMessage(effect, port, new ForgedStream(streamId, message, length));
    }
}

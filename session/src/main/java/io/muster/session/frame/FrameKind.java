package io.muster.session.frame;

import io.muster.codecs.AnswerMatchDecoder;
import io.muster.codecs.CancelTicketDecoder;
import io.muster.codecs.CheckInDecoder;
import io.muster.codecs.DescribeUserDecoder;
import io.muster.codecs.EventAckDecoder;
import io.muster.codecs.FindDecoder;
import io.muster.codecs.FollowChatDecoder;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.ListFriendsDecoder;
import io.muster.codecs.LoginAccountDecoder;
import io.muster.codecs.LoginDecoder;
import io.muster.codecs.LogoutDecoder;
import io.muster.codecs.MarkChatReadDecoder;
import io.muster.codecs.OutputAckDecoder;
import io.muster.codecs.PlayerHeartbeatDecoder;
import io.muster.codecs.PlayerNumberingDecoder;
import io.muster.codecs.ReadChatDecoder;
import io.muster.codecs.ReadVersionFileDecoder;
import io.muster.codecs.ResumeDecoder;
import io.muster.codecs.SendChatDecoder;
import io.muster.codecs.SubmitTicketDecoder;
import io.muster.codecs.UnfollowChatDecoder;
import io.muster.codecs.UnwatchRoomsDecoder;
import io.muster.codecs.WatchRoomsDecoder;
import io.muster.codecs.frame.Flow;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** The kinds of frames that a player may send. Each has its own rate limit, so that no kind can starve another. */
public enum FrameKind
{
    /** Requests for the list of session nodes. */
    CHECK_IN,
    /** Login, LoginAccount, Resume and Logout. */
    LOGIN,
    /** Heartbeats of players. */
    HEARTBEAT,
    /** Messages for the master, which go through the log. */
    REQUEST,
    /** Queries, which any replica answers outside the log. */
    QUERY,
    /** Messages about tickets, which have the rate of requests. */
    TICKET,
    /** Calls, which a world node answers. */
    CALL,
    /** Inputs and acknowledgements. */
    PLAY;

    private static final Flow TO_MASTER = Flow.of("player>master");
    private static final Flow TO_REPLICA = Flow.of("player>replica");
    private static final Flow TO_WORLD = Flow.of("player>world");

    /**
     * Returns the kind of a message that players may send. The schema decides for messages that are forwarded unread. A
     * message for the session node must be listed here; otherwise the result is null, and the message is refused.
     */
    public static FrameKind of(final int templateId)
    {
        return switch (templateId)
        {
            case CheckInDecoder.TEMPLATE_ID -> CHECK_IN;
            case LoginDecoder.TEMPLATE_ID, LoginAccountDecoder.TEMPLATE_ID, ResumeDecoder.TEMPLATE_ID,
                LogoutDecoder.TEMPLATE_ID -> LOGIN;
            case ListFriendsDecoder.TEMPLATE_ID -> CALL;
            case PlayerHeartbeatDecoder.TEMPLATE_ID -> HEARTBEAT;
            case FindDecoder.TEMPLATE_ID, DescribeUserDecoder.TEMPLATE_ID, WatchRoomsDecoder.TEMPLATE_ID,
                UnwatchRoomsDecoder.TEMPLATE_ID, ReadVersionFileDecoder.TEMPLATE_ID -> QUERY;
            case SubmitTicketDecoder.TEMPLATE_ID, CancelTicketDecoder.TEMPLATE_ID,
                AnswerMatchDecoder.TEMPLATE_ID -> TICKET;
            case FollowChatDecoder.TEMPLATE_ID, UnfollowChatDecoder.TEMPLATE_ID, SendChatDecoder.TEMPLATE_ID,
                ReadChatDecoder.TEMPLATE_ID, MarkChatReadDecoder.TEMPLATE_ID -> CALL;
            case InputDecoder.TEMPLATE_ID, OutputAckDecoder.TEMPLATE_ID, EventAckDecoder.TEMPLATE_ID -> PLAY;
            // The datagrams of a connection take this message before any check. Without an offer the agent refuses it.
            case PlayerNumberingDecoder.TEMPLATE_ID -> PLAY;
            default -> ofForwarded(FRAMES.flowOf(templateId));
        };
    }

    static FrameKind ofForwarded(final Flow flow)
    {
        if (TO_MASTER.admits(flow))
        {
            return REQUEST;
        }
        return TO_REPLICA.admits(flow) ? QUERY : TO_WORLD.admits(flow) ? CALL : null;
    }

    /** True if messages of this kind begin with a number, which their refusal repeats. */
    boolean isNumbered()
    {
        return this == REQUEST || this == QUERY || this == CALL;
    }
}

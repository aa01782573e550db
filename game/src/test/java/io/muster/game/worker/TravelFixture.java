package io.muster.game.worker;

import io.muster.codecs.BooleanType;
import io.muster.codecs.HandOverEncoder;
import io.muster.codecs.HandOverGroupEncoder;
import io.muster.codecs.HandOverWaitsDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RequestGroupTransferDecoder;
import io.muster.codecs.RequestTransferDecoder;
import io.muster.codecs.SeatHandedOverDecoder;
import io.muster.game.Destination;
import io.muster.game.GameType;
import io.muster.game.journal.Journal;
import io.muster.game.old.JarMark;
import io.muster.game.store.Journey;
import org.agrona.DirectBuffer;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** A worker with the {@link PortalGame} as instance 1, and the master's messages about transfers. */
final class TravelFixture
{
    final PortalGame.Type type;
    final WorkerFixture node;
    /** The area in the replies for groups. */
    long groupArea;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private long inputSeq;

    /** A node asks the loader of a game's type whether its jar is old. */
    private static final class OldLoader extends ClassLoader implements JarMark.Loader
    {
        OldLoader()
        {
            super(TravelFixture.class.getClassLoader());
        }

        @Override
        public boolean isOld()
        {
            return true;
        }

        @Override
        public boolean lists(final String className)
        {
            return true;
        }
    }

    TravelFixture(final PortalGame.Type type, final Journal journal)
    {
        this(type, journal, false);
    }

    TravelFixture(final PortalGame.Type type, final Journal journal, final boolean isOldJar)
    {
        this.type = type;
        node = new WorkerFixture(WorkerFixture.LIMITS, journal, !isOldJar ? type : (GameType)Proxy.newProxyInstance(
            new OldLoader(), new Class<?>[]{ GameType.class }, (proxy, method, values) -> method.invoke(type, values)));
        node.summary = TravelFixture::summaryOf;
    }

    /** Seats the users from 1 on in the seats from 0 on, and forgets what has happened so far. */
    void seat(final String... names)
    {
        for (int seat = 0; seat < names.length; seat++)
        {
            node.offer(1, seat + 1, seat, names[seat]);
            node.work();
            node.attach(1, 1, seat + 1, 1, 0);
        }
        commands();
        type.take();
    }

    void offer(final int seat, final String name, final int groupSize, final RefusalCode refusal)
    {
        node.messages.journey = new Journey(7, groupSize, refusal, Destination.instance(2));
        node.offer(1, seat + 1, seat, name);
        node.messages.journey = Journey.NONE;
        node.work();
    }

    /** Lets the game apply an input of the first user. */
    void input(final String words)
    {
        node.input(1, 1, ++inputSeq, words);
        node.advance(20);
    }

    void reply(final RefusalCode code)
    {
        node.event(new HandOverEncoder().wrapAndApplyHeader(node.messages.buffer, 0, header).instanceId(1).userId(1)
            .transferId(9).toArea(Keyword.of("town")).toInstanceId(2).code(code).limit());
        node.work();
    }

    void replyForGroup(final long requestId, final RefusalCode code, final long... userIds)
    {
        final HandOverGroupEncoder event = new HandOverGroupEncoder()
            .wrapAndApplyHeader(node.messages.buffer, 0, header).instanceId(1).transferId(9).toArea(groupArea)
            .toInstanceId(2).toGame("cave").requestId(requestId).causeUserId(0).code(code);
        final HandOverGroupEncoder.UsersEncoder users = event.usersCount(userIds.length);
        Arrays.stream(userIds).forEach((userId) -> users.next().userId(userId));
        node.event(event.limit());
        node.work();
    }

    /** Returns and removes the commands about seats and about the end. */
    List<String> commands()
    {
        node.work();
        return node.commands().stream().filter((it) -> !it.matches("(described|started|template).*")).toList();
    }

    private static String summaryOf(final DirectBuffer buffer, final int offset)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        return switch (header.templateId())
        {
            case RequestTransferDecoder.TEMPLATE_ID ->
                "send " + new RequestTransferDecoder().wrapAndApplyHeader(buffer, offset, header).userId();
            case RequestGroupTransferDecoder.TEMPLATE_ID ->
                summaryOf(new RequestGroupTransferDecoder().wrapAndApplyHeader(buffer, offset, header));
            case HandOverWaitsDecoder.TEMPLATE_ID ->
                "waits for " + new HandOverWaitsDecoder().wrapAndApplyHeader(buffer, offset, header).userId();
            case SeatHandedOverDecoder.TEMPLATE_ID ->
            {
                final var it = new SeatHandedOverDecoder().wrapAndApplyHeader(buffer, offset, header);
                final byte[] state = new byte[it.stateLength()];
                it.getState(state, 0, state.length);
                yield it.isKept() == BooleanType.TRUE ?
                    "kept " + it.userId() : "handed " + it.userId() + " " + new String(state, StandardCharsets.UTF_8);
            }
            default -> MessageSummary.inDetail(buffer, offset);
        };
    }

    private static String summaryOf(final RequestGroupTransferDecoder command)
    {
        final StringBuilder text = new StringBuilder("request " + command.requestId() + ":")
            .append(command.isParty() == BooleanType.TRUE ? " party" : "");
        command.users().forEach((it) -> text.append(' ').append(it.userId()));
        text.append(" to ").append(command.toArea() == 0 ? command.toGame() : Keyword.text(command.toArea()));
        command.attributes().forEach((it) -> text.append(' ').append(Keyword.text(it.name())).append(it.value()));
        return text.toString();
    }
}

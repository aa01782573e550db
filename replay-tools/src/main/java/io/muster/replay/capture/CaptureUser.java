package io.muster.replay.capture;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.UserEnterDecoder;
import io.muster.codecs.UserRefusedDecoder;
import io.muster.node.capture.CaptureReader;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.find.IdOrName;
import io.muster.replay.text.MessagePrinter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects the messages of a user. Few messages carry a name, and none before the end of a login carries a user id, so a
 * first pass over the capture finds the ids and the connections of the user. It stores no others.
 */
public final class CaptureUser
{
    private static final Pattern SESSION_NODE = Pattern.compile("session-\\d+");

    private final String name;
    private final Set<Long> ids = new HashSet<>();
    private final Set<CaptureConnection> loginConnections = new HashSet<>();
    private final Set<CaptureConnection> connections = new HashSet<>();

    /** A connection of one process run; the next run uses its number again. */
    private record CaptureConnection(long startMs, long connectionId)
    {
    }

    private CaptureUser(final String name)
    {
        this.name = name;
    }

    /** @param user an id, or a name, which several users may have had one after another. */
    public static CaptureUser of(final Path dir, final String user)
    {
        final IdOrName given = IdOrName.of(user);
        final CaptureUser result = new CaptureUser(given.mayBeId() ? null : given.text());
        if (given.mayBeId())
        {
            result.ids.add(given.id());
        }
        else
        {
            withOtherSessionNodes(dir).forEach((capture) -> result.forEachItem(capture, result::findId));
        }
        result.forEachItem(dir, result::findConnection);
        return result;
    }

    /** Only the node of a login knows the name, and a player may have moved from there, as to a front node. */
    private static List<Path> withOtherSessionNodes(final Path dir)
    {
        final Path own = dir.toAbsolutePath().normalize();
        if (own.getParent() == null || !SESSION_NODE.matcher(own.getFileName().toString()).matches())
        {
            return List.of(dir);
        }
        try (Stream<Path> siblings = Files.list(own.getParent()))
        {
            return siblings.filter((it) -> SESSION_NODE.matcher(it.getFileName().toString()).matches())
                .filter((it) -> Files.isReadable(it) && CaptureReader.isCapture(it)).toList();
        }
        catch (final IOException ex)
        {
            return List.of(dir);
        }
    }

    /** True if no user of the capture had the name. */
    public boolean isUnknown()
    {
        return ids.isEmpty();
    }

    private interface CaptureItemHandler
    {
        void onItem(CaptureCursor item, MessagePrinter message);
    }

    private void forEachItem(final Path dir, final CaptureItemHandler handler)
    {
        final StringBuilder text = new StringBuilder();
        final MessagePrinter message = new MessagePrinter(text, false);
        try (CaptureCursor item = new CaptureCursor(dir, true))
        {
            while (item.next())
            {
                text.setLength(0);
                message.reset();
                if (item.length() > 0)
                {
                    message.print(item.buffer(), item.offset(), item.length());
                }
                handler.onItem(item, message);
            }
        }
        catch (final CodedException refusal)
        {
            if (refusal.error() != ErrorCode.SCHEMA_TOO_NEW)
            {
                throw refusal; // A later schema also ends the dump, which reports it.
            }
        }
    }

    /** A login has the name and a connection; its reply has the same connection and the user's id. */
    private void findId(final CaptureCursor item, final MessagePrinter message)
    {
        final long userId = userId(item, message);
        final CaptureConnection connection = connectionOf(item, message);
        if (userId != 0)
        {
            if (name.equals(message.name()) || loginConnections.contains(connection))
            {
                ids.add(userId);
            }
        }
        else if (name.equals(message.name()) && connection.connectionId() != 0)
        {
            loginConnections.add(connection);
        }
        else if (endsLogin(item))
        {
            loginConnections.remove(connection);
        }
    }

    /** True if the connection's login was refused, or it tries another name. */
    private static boolean endsLogin(final CaptureCursor item)
    {
        if (item.length() < MessageHeaderDecoder.ENCODED_LENGTH)
        {
            return false;
        }
        final int templateId =
            new MessageHeaderDecoder().wrap(item.buffer(), item.offset()).templateId();
        return templateId == UserRefusedDecoder.TEMPLATE_ID || templateId == UserEnterDecoder.TEMPLATE_ID;
    }

    private void findConnection(final CaptureCursor item, final MessagePrinter message)
    {
        final CaptureConnection connection = connectionOf(item, message);
        if (connection.connectionId() != 0 && ids.contains(userId(item, message)))
        {
            connections.add(connection);
        }
    }

    private static long userId(final CaptureCursor item, final MessagePrinter message)
    {
        final long known = item.reader().captured().userId();
        return known != 0 ? known : message.userId();
    }

    private static CaptureConnection connectionOf(final CaptureCursor item, final MessagePrinter message)
    {
        return new CaptureConnection(item.reader().startMs(),
            item.isPlayerConnection() ? item.reader().captured().peer() : message.connectionId());
    }

    /** True if the message is from, to or about the user. */
    boolean matches(final CaptureCursor item, final MessagePrinter message)
    {
        final long known = item.reader().captured().userId();
        return known != 0 && ids.contains(known) ||
            ids.stream().anyMatch(message::namesUser) ||
            name != null && name.equals(message.name()) ||
            known == 0 && connections.contains(connectionOf(item, message));
    }
}

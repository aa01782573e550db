package io.muster.client.version;

import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.client.facet.Facet;
import io.muster.client.facet.FacetChannel;
import io.muster.codecs.GameTypes;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TypesAnnouncedDecoder;
import io.muster.codecs.player.Messages.AnnounceTypes;
import io.muster.codecs.player.Messages.ReadVersionFile;
import io.muster.codecs.player.Messages.TypesAnnounced;
import io.muster.game.typed.wire.GameShape;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The facet of versions. Applications use it as {@link PlayerVersions}. */
public final class VersionSession implements PlayerVersions, Facet
{
    private static final int GAMES_MAX = 4;

    /** Without the types of a version after this time, the player goes on without a check. */
    private static final long TYPES_NS = TimeUnit.SECONDS.toNanos(5);
    private static final Reply UNCHECKED = new Reply("", "", true);

    /** The last one was announced last. */
    private final List<KnownGame> games = new ArrayList<>();
    private final List<Announcement> pending = new ArrayList<>();

    /** The last version that was read of each file. */
    private final Map<String, FileText> files = new HashMap<>();
    private final FacetChannel channel;
    private final PendingCalls calls;
    private final ShownConfigs shown;
    private Consumer<Outdated> listener;
    private boolean isWelcomed;

    private record Reply(String version, String seatVersion, boolean isFitting)
    {
    }

    /** @param source the version that the node has served, or empty if the node does not say so. */
    private record FileText(String version, String source, String text)
    {
    }

    private static final class KnownGame
    {
        String name;
        GameShape shape;

        /** The hash to announce: of the own shape, or of a version's shape that it fits. */
        long types;
        CompletableFuture<String> check;

        /** The types of a version while they are read. */
        CompletableFuture<String> text;
        long textDueNs;
    }

    private static final class Announcement
    {
        String game;
        long types;
        CompletableFuture<Reply> reply;

        /** 0 until the channel has taken the request. */
        long requestSeq;
    }

    public VersionSession(final FacetChannel channel, final PendingCalls calls)
    {
        this.channel = channel;
        this.calls = calls;
        shown = new ShownConfigs(channel, this::readConfig);
    }

    public ShownConfigs shown()
    {
        return shown;
    }

    @Override
    public CompletableFuture<String> announce(final String game, final GameShape types)
    {
        GameTypes.bytesOf(game); // Throws for a wrong name before anything has changed.
        final KnownGame known =
            find(game).filter((it) -> it.shape.text().equals(types.text())).orElseGet(KnownGame::new);
        known.name = game;
        known.shape = types;
        games.removeIf((it) -> it.name.equals(game));
        games.add(known);
        if (games.size() > GAMES_MAX)
        {
            games.remove(0);
        }
        return check(known).copy();
    }

    @Override
    public void listen(final Consumer<Outdated> newListener)
    {
        listener = newListener;
    }

    @Override
    public long types(final String game)
    {
        return isWelcomed ? find(game).map((it) -> it.types).orElse(0L) : 0;
    }

    @Override
    public CompletableFuture<String> config(final String game, final String name)
    {
        return shown.handOut(game, name);
    }

    @Override
    public void listenToConfig(final Consumer<String> newListener)
    {
        shown.listen(newListener);
    }

    private CompletableFuture<String> readConfig(final String game, final String name)
    {
        return send(game, find(game).map((it) -> it.types).orElse(0L)).thenCompose(
            (it) -> read(it.seatVersion.isEmpty() ? it.version : it.seatVersion, "config/" + name));
    }

    /** Precedes the player's listener, so that the announcements are ahead of its requests. */
    public void onWelcome()
    {
        isWelcomed = true;
        for (final KnownGame known : List.copyOf(games))
        {
            if (known.check.isDone())
            {
                check(known);
            }
            else if (pending.stream().noneMatch((it) -> it.game.equals(known.name)))
            {
                send(known.name, known.types);
            }
        }
        poll(channel.nowNs());
    }

    public void on(final TypesAnnouncedDecoder message)
    {
        if (channel.acceptReply(message.eventSeq(), message.requestSeq()))
        {
            final TypesAnnounced reply = new TypesAnnounced(message);
            take(message.requestSeq())
                .ifPresent((it) -> it.complete(new Reply(reply.version(), reply.seatVersion(), reply.isFitting())));
        }
    }

    /** Returns true if a refused request is an announcement. */
    public boolean onRefused(final long requestSeq, final RefusalCode code)
    {
        return take(requestSeq).map((it) -> it.completeExceptionally(new CallRefusedException(code))).isPresent();
    }

    /** Checks all games again if a request, a list or a ticket has ended with CLIENT_OUTDATED. */
    public void onAnyRefusal(final RefusalCode code)
    {
        if (code == RefusalCode.CLIENT_OUTDATED)
        {
            List.copyOf(games).forEach(this::check);
        }
    }

    /** Fails all announcements, since the player is closed. */
    public void onClosed(final RefusalCode code)
    {
        final List<Announcement> ended = List.copyOf(pending);
        pending.clear();
        ended.forEach((it) -> it.reply.completeExceptionally(new CallRefusedException(code)));
    }

    /** A reply may be lost, and an announcement may be made twice. */
    @Override
    public void onResync()
    {
        pending.forEach((it) -> it.requestSeq = 0);
    }

    @Override
    public void onUserGone(final RefusalCode code)
    {
        onResync();
    }

    /** A completed future runs code of the application, which may change both lists. */
    @Override
    public void poll(final long nowNs)
    {
        request();
        for (int i = 0; i < games.size(); i++)
        {
            final KnownGame known = games.get(i);
            if (known.text != null && nowNs - known.textDueNs >= 0)
            {
                known.text.complete(null);
            }
        }
    }

    /** The own types come first, since the master may know them again after a rollback. */
    private CompletableFuture<String> check(final KnownGame known)
    {
        if (known.check == null || known.check.isDone())
        {
            known.types = known.shape.hash();
            known.check = send(known.name, known.types).thenCompose((reply) ->
                reply.isFitting || reply.version.isEmpty() ? CompletableFuture.completedFuture(reply.version) :
                readTypes(known, reply.version).thenCompose((text) -> compare(known, reply.version, text)));
        }
        return known.check;
    }

    /** The result is null if the file cannot be read in time. */
    private CompletableFuture<String> readTypes(final KnownGame known, final String version)
    {
        final CompletableFuture<String> text = calls.newFuture();
        known.text = text;
        known.textDueNs = channel.nowNs() + TYPES_NS;
        read(version, "types/" + known.name).handle((read, failure) -> text.complete(read));
        return text;
    }

    /** The master knows only the hashes of its versions. So a player that fits one announces the hash of that. */
    private CompletableFuture<String> compare(final KnownGame known, final String version, final String text)
    {
        known.text = null;
        final GameShape actual = text == null ? null : GameShape.parse(text);
        final String reason = actual == null ? null : known.shape.mismatch(actual);
        if (reason != null)
        {
            final Outdated outdated = new Outdated(known.name, version, reason);
            Optional.ofNullable(listener).ifPresent((it) -> channel.callback(() -> it.accept(outdated)));
            return CompletableFuture.failedFuture(new CallRefusedException(RefusalCode.CLIENT_OUTDATED));
        }
        known.types = actual == null ? 0 : actual.hash();
        // The application may have changed to other types of this game.
        return (games.contains(known) ? send(known.name, known.types) : CompletableFuture.completedFuture(UNCHECKED))
            .thenApply((reply) -> version);
    }

    private CompletableFuture<Reply> send(final String game, final long types)
    {
        final Announcement announcement = new Announcement();
        GameTypes.bytesOf(game); // Throws for a wrong name.
        announcement.game = game;
        announcement.types = types;
        announcement.reply = calls.newFuture();
        pending.add(announcement);
        request();
        return announcement.reply;
    }

    private void request()
    {
        for (int i = 0; isWelcomed && i < pending.size(); i++)
        {
            final Announcement it = pending.get(i);
            if (it.requestSeq == 0)
            {
                it.requestSeq = channel.request(new AnnounceTypes().types(it.types).gameType(it.game));
            }
        }
    }

    private Optional<CompletableFuture<Reply>> take(final long requestSeq)
    {
        final Optional<Announcement> found = pending.stream().filter((it) -> it.requestSeq == requestSeq).findFirst();
        found.ifPresent(pending::remove);
        return found.map((it) -> it.reply);
    }

    private Optional<KnownGame> find(final String game)
    {
        return games.stream().filter((it) -> it.name.equals(game)).findFirst();
    }

    /** The balance data of services is that of the current version. So the first part shows if a copy is valid. */
    private CompletableFuture<String> read(final String version, final String path)
    {
        final FileText file = files.get(path);
        if (version.isEmpty())
        {
            return CompletableFuture.failedFuture(new CallRefusedException(RefusalCode.VERSION_UNKNOWN));
        }
        return file != null && file.version.equals(version) &&
            (file.source.isEmpty() || !path.startsWith("config/")) ?
            CompletableFuture.completedFuture(file.text) : readRest(version, "", path, new ByteArrayOutputStream());
    }

    private CompletableFuture<String> readRest(
        final String version, final String lastSource, final String path, final ByteArrayOutputStream bytes)
    {
        return calls.start(new ReadVersionFile().version(version).partOffset(bytes.size()).path(path))
            .thenCompose((read) ->
            {
                final String source = read.version();
                if (bytes.size() > 0 && !source.equals(lastSource))
                {
                    return read(version, path);
                }
                if (!source.isEmpty() && files.containsKey(path) && files.get(path).source.equals(source))
                {
                    return CompletableFuture.completedFuture(files.get(path).text);
                }
                bytes.writeBytes(read.part());
                if (bytes.size() < read.fileLength() && read.part().length > 0)
                {
                    return readRest(version, source, path, bytes);
                }
                files.put(path, new FileText(version, source, bytes.toString(StandardCharsets.UTF_8)));
                return CompletableFuture.completedFuture(files.get(path).text);
            });
    }
}

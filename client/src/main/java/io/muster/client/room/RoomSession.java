package io.muster.client.room;

import io.muster.client.facet.Facet;
import io.muster.client.facet.FacetChannel;
import io.muster.client.request.InstanceOptions;
import io.muster.client.request.RequestWriter;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RoomsChangedDecoder;
import io.muster.codecs.RoomsFoundDecoder;
import io.muster.codecs.UnwatchRoomsEncoder;
import io.muster.codecs.seat.RoomLimits;
import org.agrona.ExpandableArrayBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** The facet of rooms. Applications use it as {@link PlayerRooms}. */
public final class RoomSession implements PlayerRooms, Facet
{
    /** Watches and queries share the field of a refusal, so watches get numbers that no query reaches. */
    private static final long WATCH_ID_BASE = 1L << 40;
    /** Stands for a text that cannot be a code, so that the master refuses it like any wrong code. */
    private static final long NO_ROOM_CODE = Keyword.of("-".repeat(RoomLimits.CODE_LENGTH));

    private final RequestWriter requests = new RequestWriter();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(0);
    private final List<WatchedList> watches = new ArrayList<>();
    private final FacetChannel channel;
    private final RoomSearch search;
    private long lastWatchId = WATCH_ID_BASE;

    public RoomSession(final FacetChannel channel)
    {
        this.channel = channel;
        search = new RoomSearch(channel);
    }

    @Override
    public long joinOrCreate(final String gameType, final InstanceOptions options)
    {
        return channel.requestAnyInstance(
            requests.message(), requests.createRoom(GameTypes.bytesOf(gameType), options, true, false, false));
    }

    @Override
    public long create(final String gameType, final InstanceOptions options, final RoomAccess access)
    {
        return channel.request(requests.message(),
            requests.createRoom(GameTypes.bytesOf(gameType), options, false, access.isUnlisted, access.hasCode));
    }

    @Override
    public long joinByCode(final String code, final byte[] joinData)
    {
        return channel.request(requests.message(), requests.joinRoom(0, codeOf(code), false, joinData));
    }

    @Override
    public long spectate(final long instanceId, final byte[] joinData)
    {
        return channel.request(requests.message(), requests.joinRoom(instanceId, Keyword.NONE, true, joinData));
    }

    @Override
    public long spectateByCode(final String code, final byte[] joinData)
    {
        return channel.request(requests.message(), requests.joinRoom(0, codeOf(code), true, joinData));
    }

    @Override
    public boolean find(final RoomQuery query, final RoomListener listener)
    {
        return search.start(query, Objects.requireNonNull(listener));
    }

    @Override
    public RoomWatch watch(final RoomQuery query, final RoomListener listener)
    {
        if (query.afterInstanceId != 0)
        {
            throw new IllegalArgumentException("a watched list starts with the oldest room");
        }
        final WatchedList watch =
            new WatchedList(++lastWatchId, channel, query, Objects.requireNonNull(listener), this::remove);
        watches.add(watch);
        return watch;
    }

    public void on(final RoomsFoundDecoder message)
    {
        search.on(message);
    }

    /** An update of a closed watch shows that the session node may have missed its end. */
    public void on(final RoomsChangedDecoder message)
    {
        watchOf(message.queryId()).ifPresentOrElse((watch) -> watch.on(message), () -> unwatch(message.queryId()));
    }

    /** Returns true if the refusal belongs to a search or a watch. */
    public boolean onRefused(final long queryId, final RefusalCode code, final String sentence)
    {
        watchOf(queryId).ifPresent((watch) -> watch.onRefused(code, sentence));
        return queryId > WATCH_ID_BASE || search.onRefused(queryId, code, sentence);
    }

    @Override
    public void onWelcome(final long latestEventSeq)
    {
        watches.forEach(WatchedList::resubscribe);
    }

    @Override
    public void onUserGone(final RefusalCode code)
    {
        search.cancel();
    }

    @Override
    public void poll(final long nowNs)
    {
        search.poll(nowNs);
        for (int i = 0; i < watches.size(); i++)
        {
            watches.get(i).poll(nowNs);
        }
    }

    private Optional<WatchedList> watchOf(final long id)
    {
        return watches.stream().filter((watch) -> watch.id == id).findFirst();
    }

    private void remove(final WatchedList watch)
    {
        if (watches.remove(watch))
        {
            unwatch(watch.id);
        }
    }

    private void unwatch(final long id)
    {
        channel.send(buffer, new UnwatchRoomsEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .queryId(id).limit());
    }

    /** Returns a code as the master knows it. A text that cannot be a code becomes a code that nobody has. */
    public static long codeOf(final String typed)
    {
        final String code = typed.replaceAll("(?U)[\\s-]", "").toLowerCase(Locale.ROOT);
        return code.length() == RoomLimits.CODE_LENGTH && Keyword.isKeyword(code) ? Keyword.of(code) : NO_ROOM_CODE;
    }
}

package io.muster.failover.sdk;

import io.muster.client.Player;
import io.muster.client.call.CallRefusedException;
import io.muster.client.chat.ChatChannel;
import io.muster.client.chat.ChatPage;
import io.muster.client.chat.PlayerChat;
import io.muster.client.friend.FriendList;
import io.muster.client.friend.FriendListener;
import io.muster.client.guild.GuildChange;
import io.muster.client.guild.GuildListener;
import io.muster.client.guild.GuildOffer;
import io.muster.client.guild.GuildRank;
import io.muster.client.guild.GuildRoster;
import io.muster.client.guild.Membership;
import io.muster.client.guild.PlayerGuild;
import io.muster.client.leaderboard.LeaderboardEntry;
import io.muster.client.leaderboard.LeaderboardSeason;
import io.muster.client.leaderboard.PlayerLeaderboards;
import io.muster.client.party.Party;
import io.muster.client.party.PlayerParty;
import io.muster.client.room.ListedRoom;
import io.muster.client.room.RoomQuery;
import io.muster.client.room.RoomWatch;
import io.muster.client.store.ListedDocument;
import io.muster.client.ticket.TicketListener;
import io.muster.client.version.Outdated;
import io.muster.client.version.PlayerVersions;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildPermission;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.game.typed.wire.GameShape;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;

import static io.muster.failover.sdk.JavaPlayer.GAME;
import static io.muster.failover.sdk.JavaPlayer.done;

/** The verbs of the form {@code facet.verb}, for one login of a {@link JavaPlayer}. */
final class JavaFacetVerbs implements GuildListener, FriendListener, TicketListener
{
    private final JavaPlayer owner;
    private final Player player;
    private final List<String> texts = new ArrayList<>();
    private final List<Object> toasts = new ArrayList<>();
    private List<Long> incoming;
    private GuildAction action;
    private RoomWatch watch;
    private final List<String> changedConfigs = new ArrayList<>();
    private Outdated outdated;
    private boolean isProposed;

    private record Order(
        String drink, String size, List<Long> table, Map<String, Double> tips, Optional<Integer> ice, boolean paid)
    {
    }

    private record Repeat(Order order, int times)
    {
    }

    private record Orders(List<Order> value)
    {
    }

    private record Treat(long guest, String words)
    {
    }

    JavaFacetVerbs(final JavaPlayer owner, final Player player)
    {
        this.owner = owner;
        this.player = player;
    }

    Object run(final String verb, final String a, final String b)
    {
        final PlayerLeaderboards boards = player.leaderboards();
        return switch (verb)
        {
            case "request" -> JavaRequestVerb.run(player, a, b);
            case "account.isCreated" -> player.account().isCreated();
            case "rooms.joinOrCreate" -> owner.seat(player.rooms().joinOrCreate(GAME));
            case "rooms.spectate" -> owner.seat(player.rooms().spectateByCode(a, new byte[0]));
            case "rooms.travel" -> owner.seat(player.areas().travelTo(number(a)));
            case "rooms.watch" ->
                done(() -> watch = player.rooms().watch(RoomQuery.of(GAME), new JavaPlayer.Listing()));
            case "rooms.has" -> each(watch.rooms(), ListedRoom::instanceId).contains(number(a));
            case "rooms.unwatch" -> done(watch::close);
            case "tickets.listen" -> done(() -> player.tickets().listen(this));
            case "tickets.isProposed" -> isProposed;
            case "tickets.isOpen" -> player.tickets().isOpen();
            case "tickets.accept" -> done(() -> player.tickets().answer(true));
            case "bar.repeat" -> player.services().call("bar.repeat", new Repeat(new Order(a, "LARGE",
                List.of((1L << 53) - 1), Map.of("SMALL", 0.5), Optional.empty(), true), 2), Orders.class)
                .thenApply((orders) -> orders.value.stream()
                    .map((it) -> it.drink + "/" + it.size + "/" + it.table.get(0) +
                "/" + Math.round(it.tips.get("SMALL") * 2) + "/" + it.ice.isEmpty() + "/" + it.paid).toList());
            case "bar.round" -> player.services().call("bar.round", "{}")
                .exceptionally((failure) -> ((CallRefusedException)failure.getCause()).detail());
            case "bar.treat" -> player.services().call("bar.treat", new Treat(number(a), b), Orders.class)
                .thenApply((none) -> null);
            case "bar.listen" -> done(() -> player.services()
                .watchNotices((it) -> toasts.addAll(List.of(it.as(Treat.class).words, it.sender()))));
            case "bar.toasts" -> toasts;
            case "bar.stock" -> player.services().call("bar.stock", "{\"shelf\":" + a + "}").thenApply(String::length);
            case "bar.kinds" -> player.store().balances().thenApply(Map::size);
            case "bar.call" -> player.services().call(a, b);
            case "store.rating" -> (b.isEmpty() ? player.store().rating(a) : player.store().rating(number(b), a))
                .thenApply((found) -> found.map((it) -> List.of(it.games(), it.mean() > 1_500)));
            case "store.readOf" -> player.store().read(number(a), "hall.notes", b);
            case "boards.has" -> boards.list().thenApply((it) -> each(it, LeaderboardSeason::board).contains(a));
            case "boards.around" ->
                boards.aroundMe(GAME, 1).thenApply((it) -> each(it.entries(), LeaderboardEntry::name));
            case "boards.top" -> boards.top(GAME, 1).thenApply((it) -> each(it.entries(), LeaderboardEntry::rank));
            case "boards.friends" ->
                boards.amongFriends(GAME, 9).thenApply((it) -> each(it.entries(), LeaderboardEntry::name));
            case "boards.guild" ->
                boards.inGuild(GAME, 9).thenApply((it) -> each(it.entries(), LeaderboardEntry::name));
            default -> ofTypes(verb, a, b);
        };
    }

    private Object ofTypes(final String verb, final String a, final String b)
    {
        final PlayerVersions versions = player.versions();
        return switch (verb)
        {
            case "types.hash" -> new GameShape(a, null, null, null).hash();
            case "types.misfit" -> Objects.toString(shapeWith(a).mismatch(shapeWith(b)), "").split(" ")[0];
            case "types.announce" ->
            {
                versions.listen((it) -> outdated = it);
                yield versions.announce(GAME, shapeWith(a))
                    .thenApply((version) -> !version.isEmpty() && versions.types(GAME) != 0);
            }
            case "types.outdated" -> List.of(outdated.game(), outdated.reason().split(" ")[0]);
            case "types.config" ->
            {
                versions.listenToConfig(changedConfigs::add);
                yield versions.config(GAME, a);
            }
            case "types.changed" -> changedConfigs.size();
            default -> ofFriends(verb, a, b);
        };
    }

    private static GameShape shapeWith(final String field)
    {
        return GameShape.parse(
            "record 3 state - record 1 " + field.replace(',', ' ') + " inputs - record 0 events - record 0");
    }

    private Object ofFriends(final String verb, final String a, final String b)
    {
        return switch (verb)
        {
            case "friends.listen" -> done(() -> player.friends().listen(this));
            case "friends.incoming" -> incoming;
            case "friends.decline" -> player.friends().decline(number(a)).thenApply(FriendList::incoming);
            case "friends.remove" -> player.friends().remove(number(a)).thenApply(FriendList::friends);
            case "friends.block" -> player.friends().block(number(a)).thenApply(FriendList::blocked);
            case "friends.unblock" -> player.friends().unblock(number(a)).thenApply(FriendList::blocked);
            case "profiles.name" ->
                player.profiles().byIds(LongStream.rangeClosed(number(a) - number(b), number(a)).boxed().toList())
                .thenApply((it) -> it.get(number(a)).name());
            case "chat.join" -> player.chat().join(ChatChannel.named(a), (it) -> texts.add(it.text()));
            case "chat.leave" -> done(() -> player.chat().leave(ChatChannel.named(a)));
            case "chat.send" -> player.chat().send(ChatChannel.named(a), b);
            case "chat.heard" -> List.copyOf(texts);
            case "chat.markRead" -> player.chat().markRead(ChatChannel.INBOX, number(a));
            case "chat.mark" ->
                player.chat().history(ChatChannel.INBOX, PlayerChat.NEWEST, 1).thenApply(ChatPage::readMark);
            default -> ofParty(verb, a, b);
        };
    }

    private Object ofParty(final String verb, final String a, final String b)
    {
        final PlayerParty party = player.party();
        return switch (verb)
        {
            case "party.inviteAccount" -> owner.reply(party.inviteAccount(number(a)));
            case "party.inviteName" -> owner.reply(party.inviteByName(a));
            case "party.withdraw" -> owner.reply(party.withdraw(number(a)));
            case "party.decline" -> owner.reply(party.decline(number(a)));
            case "party.open" -> owner.reply(party.setOpen(a.equals("true")));
            case "party.code" -> party.current().map(Party::code);
            case "party.join" -> owner.reply(party.joinByCode(a));
            case "party.ready" -> owner.reply(party.setReady(a.equals("true")));
            case "party.members" ->
                party.current().map((own) -> each(own.members(), (it) -> it.name() + " " + it.isReady()));
            case "party.share" -> owner.reply(party.share(a.getBytes(StandardCharsets.UTF_8)));
            case "party.shared" -> party.current().map((it) -> StandardCharsets.UTF_8.decode(it.shared().duplicate()));
            case "party.kick" -> owner.reply(party.kick(number(a)));
            case "party.leave" -> owner.reply(party.leave());
            case "party.joinOrCreate" -> owner.seat(party.rooms().joinOrCreate(GAME));
            case "party.joinId" -> owner.seat(party.rooms().join(number(a)));
            case "party.joinCode" -> owner.seat(party.rooms().joinByCode(a));
            case "party.joinAny" ->
                owner.seat(party.rooms().join(RoomQuery.of(GAME).number("id", number(a), number(a))));
            case "party.enter" -> owner.seat(party.rooms().enter(a, new byte[0]));
            case "party.travel" -> owner.seat(party.rooms().travelTo(number(a), new byte[0]));
            case "party.follow" -> owner.seat(party.rooms().follow(new byte[0]));
            case "party.joinData" -> owner.reply(party.rooms().setJoinData(a.getBytes(StandardCharsets.UTF_8)));
            case "party.prepare" ->
                done(() -> party.prepareTicket(new PlayerAttributes().number("skill", number(a)), this));
            case "party.cancel" -> owner.reply(party.cancelTicket());
            default -> ofGuild(verb, a, b);
        };
    }

    private Object ofGuild(final String verb, final String a, final String b)
    {
        final PlayerGuild guild = player.guild();
        return switch (verb)
        {
            case "guild.listen" -> done(() -> guild.listen(this));
            case "guild.changed" -> action;
            case "guild.rename" -> guild.rename(a);
            case "guild.describe" -> guild.describe(a, GuildAdmission.OPEN);
            case "guild.shown" -> guild.roster(number(a), "").thenApply(GuildRoster::guild)
                .thenApply((it) -> List.of(it.name(), it.description(), it.admission()));
            case "guild.ranks" -> guild.roster(number(a), "").thenApply((it) -> each(it.ranks(), GuildRank::name));
            case "guild.defineRank" -> guild.defineRank((int)number(a), b, Set.of(GuildPermission.WITHDRAW));
            case "guild.removeRank" -> guild.removeRank((int)number(a));
            case "guild.setRank" -> guild.setRank(number(a), (int)number(b));
            case "guild.rank" -> guild.membership().map(Membership::rank);
            case "guild.rights" -> guild.membership().map((it) -> it.permissions().stream().sorted().toList());
            case "guild.kick" -> guild.kick(number(a), b);
            case "guild.uninvite" -> guild.withdrawInvitation(number(a));
            case "guild.decline" -> guild.declineInvitation(number(a));
            case "guild.apply" -> guild.apply(number(a));
            case "guild.retract" -> guild.withdrawApplication(number(a));
            case "guild.admit" -> guild.acceptApplication(number(a));
            case "guild.reject" -> guild.rejectApplication(number(a));
            case "guild.passLead" -> guild.passLead(number(a));
            case "guild.leave" -> guild.leave();
            case "guild.withdraw" -> guild.withdraw("coins", number(a));
            case "guild.invitations" -> guild.invitations().thenApply((it) -> each(it, GuildOffer::guildId));
            case "guild.applications" -> guild.applications().thenApply((it) -> each(it, GuildOffer::guildId));
            case "guild.invitees" -> guild.invitees().thenApply((it) -> each(it, GuildOffer::accountId));
            case "guild.applicants" -> guild.applicants().thenApply((it) -> each(it, GuildOffer::accountId));
            case "guild.audit" -> guild.audit("").thenApply((page) -> page.items().stream().findFirst()
                .map((it) -> List.of(it.action(), it.accountId(), it.text())));
            case "guild.documents" -> guild.documents().thenApply((it) -> each(it, ListedDocument::name));
            case "guild.delete" -> guild.delete(a, number(b));
            default -> throw new IllegalStateException("no verb " + verb);
        };
    }

    private static long number(final String text)
    {
        return Long.parseLong(text);
    }

    private static <T> List<Object> each(final List<T> items, final Function<T, Object> part)
    {
        return items.stream().map(part).toList();
    }

    @Override
    public void onChanged(final GuildChange change)
    {
        action = change.action();
    }

    @Override
    public void onListChanged(final FriendList list)
    {
        incoming = list.incoming();
    }

    @Override
    public void onProposed(final int answerWithinMs)
    {
        isProposed = true;
    }
}

package io.muster.bots.bot;

import io.muster.client.Player;
import io.muster.client.party.Party;
import io.muster.client.party.PartyOptions;
import io.muster.client.request.InstanceOptions;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.player.RefusalClass;
import io.muster.game.bot.Bot;
import io.muster.game.bot.BotRefusal;
import io.muster.game.bot.BotSeat;
import io.muster.game.runner.Json;
import io.muster.game.runner.JsonValues;

import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The bot of one script. Owned by the thread of the script. */
final class ScriptedBot implements Bot
{
    private static final int PARTY_MAX = 16;
    private static final int ATTEMPTS_MAX = 12;
    private static final long RETRY_MS = 1_000;
    private static final long RETRY_LONG_MS = 5_000;

    private final BotLink link;
    private final ScriptThread thread;
    /** Only for the actions that the link runs on the polling thread. */
    private final Player player;
    private final RandomGenerator random;

    ScriptedBot(final BotLink link, final long seed)
    {
        this.link = link;
        thread = link.thread;
        player = link.player;
        random = new SplittableRandom(seed);
    }

    @Override
    public int index()
    {
        return link.index;
    }

    @Override
    public long accountId()
    {
        return link.accountId;
    }

    @Override
    public RandomGenerator random()
    {
        return random;
    }

    @Override
    public boolean isRunning()
    {
        return !link.isStopping;
    }

    @Override
    public void sleep(final long ms)
    {
        thread.sleep(ms);
    }

    @Override
    public void await(final String what, final BooleanSupplier condition)
    {
        thread.await(what, condition);
    }

    @Override
    public void measure(final String name, final Runnable action)
    {
        final long startNs = System.nanoTime();
        action.run();
        link.run.record(name, System.nanoTime() - startNs);
    }

    @Override
    public void joinParty(final int size)
    {
        if (size < 1 || size > PARTY_MAX)
        {
            throw new IllegalArgumentException("a party has 1 to " + PARTY_MAX + " members, not " + size);
        }
        final int first = link.index - link.index % size;
        link.group = IntStream.range(first, Math.min(first + size, link.run.links.size())).boxed().toList();
        if (link.group.size() > 1)
        {
            awaitMates("the leader of its party", () -> link.index == first || codeOfMates() != null);
            final String code = codeOfMates();
            if (link.party == null)
            {
                request("a party", () -> code != null ?
                    player.party().joinByCode(code) : player.party().create(PartyOptions.DEFAULT.size(size).open()));
            }
            awaitMates("the members of its party",
                () -> link.party != null && link.party.members().size() == link.group.size());
        }
    }

    private String codeOfMates()
    {
        return mates().map((it) -> it.hasReturned() ? null : it.party).filter(Objects::nonNull).map(Party::code)
            .findFirst().orElse(null);
    }

    private Stream<BotLink> mates()
    {
        return link.group.stream().map(link.run.links::get);
    }

    /** A profile may start the other members much later, or never. */
    private void awaitMates(final String what, final BooleanSupplier condition)
    {
        final BooleanSupplier isIncomplete = () -> mates().anyMatch((it) -> !it.isStarted || it.hasReturned());
        thread.await(what, () -> condition.getAsBoolean() || endIf(link.isStopping && isIncomplete.getAsBoolean()),
            () -> mates().anyMatch((it) -> !it.thread.isStarted()));
    }

    private static boolean endIf(final boolean isOver)
    {
        if (isOver)
        {
            throw new ScriptThread.ScriptEnded();
        }
        return false;
    }

    @Override
    public boolean isLeader()
    {
        final Party party = link.party;
        return party == null || party.leaderId() == link.userId;
    }

    @Override
    public boolean isWithParty()
    {
        final Party party = link.party;
        final MirroredSeat own = link.seat;
        return own != null && mates()
            .filter((it) -> party != null && party.member(it.userId).isPresent() && !it.hasReturned())
            .map((it) -> it.seat).allMatch((seat) -> seat != null && seat.instanceId() == own.instanceId());
    }

    @Override
    public BotSeat enter(final String area, final byte[] joinData)
    {
        return seen(request("entering " + area, () -> player.areas().enter(area, joinData)));
    }

    @Override
    public BotSeat joinOrCreate(final String game, final byte[] joinData)
    {
        final InstanceOptions options = InstanceOptions.DEFAULT.joinData(joinData);
        return seen(request("a seat in " + game, () -> link.party != null && isLeader() ?
            player.party().rooms().joinOrCreate(game, options) : player.rooms().joinOrCreate(game, options)));
    }

    private MirroredSeat request(final String action, final LongSupplier sender)
    {
        return patiently(() -> link.request(action, sender));
    }

    /** Repeats an action after a refusal for which a player would try again too. The report counts each refusal. */
    private <T> T patiently(final Supplier<T> action)
    {
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                return action.get();
            }
            catch (final BotRefusal refusal)
            {
                final RefusalCode code = RefusalCode.valueOf(refusal.code());
                if (attempt == ATTEMPTS_MAX || !isPassing(code))
                {
                    throw refusal;
                }
                thread.sleep(RefusalClass.OVERLOAD.has(code) || code == RefusalCode.REGION_CUT ||
                    code == RefusalCode.GAME_NODES_FULL ? RETRY_LONG_MS : RETRY_MS);
            }
        }
    }

    /** No game node has room while the only node restarts. Blocks are unknown after a login with a slow store. */
    private static boolean isPassing(final RefusalCode code)
    {
        return code == RefusalCode.GAME_NODE_LOST || code == RefusalCode.INSTANCE_UNAVAILABLE ||
            code == RefusalCode.GAME_NODES_FULL || code == RefusalCode.BLOCKS_UNKNOWN ||
            Stream.of(RefusalClass.TEMPORARY, RefusalClass.LOST_RACE, RefusalClass.OUTAGE, RefusalClass.OVERLOAD)
            .anyMatch((kind) -> kind.has(code));
    }

    @Override
    public void queue(final String queue, final Map<String, ?> values)
    {
        final PlayerAttributes attributes = new PlayerAttributes();
        values.forEach((name, value) ->
        {
            if (value instanceof Number number)
            {
                attributes.number(name, number.doubleValue());
            }
            else
            {
                attributes.string(name, value.toString());
            }
        });
        final boolean hasParty = link.party != null;
        final boolean isAccepted = link.call("a ticket", () ->
        {
            player.party().prepareTicket(attributes, link.ticket);
            return CompletableFuture.completedFuture(hasParty || link.ticket.submit(queue, attributes));
        });
        if (!isAccepted)
        {
            throw new IllegalArgumentException("the bot already has a ticket");
        }
        if (hasParty && isLeader())
        {
            request("a ticket of the party", () -> player.party().submitTicket(queue));
        }
    }

    @Override
    public BotSeat awaitSeat(final String game)
    {
        return awaitSeatUnless(game, () -> false);
    }

    @Override
    public BotSeat awaitSeatOrEnter(final String game, final String area)
    {
        final BotSeat[] seat = { awaitSeatUnless(game, () -> link.isStranded) };
        if (seat[0] == null)
        {
            measure("entering " + area + " again", () -> seat[0] = enter(area));
        }
        return seat[0];
    }

    /** Returns null if the wait is given up. */
    private BotSeat awaitSeatUnless(final String game, final BooleanSupplier isGivenUp)
    {
        final MirroredSeat[] found = { null };
        thread.await("a seat in " + game, () ->
        {
            final MirroredSeat present = link.seat;
            found[0] = present != null && present.game().equals(game) ? present : link.unseenSeats.get(game);
            return found[0] != null || isGivenUp.getAsBoolean() || throwSeatRefusal() || endIf(isLeftBehind());
        }, link.ticket::isOpen);
        return found[0] == null ? null : seen(found[0]);
    }

    /** The script has passed all earlier seats too, such as the seat to which a failed transfer has returned it. */
    private BotSeat seen(final MirroredSeat seat)
    {
        link.unseenSeats.values().removeIf((it) -> it.serial <= seat.serial);
        link.seatRefusal = null;
        return seat;
    }

    private boolean throwSeatRefusal()
    {
        final BotRefusal refusal = link.seatRefusal;
        if (refusal != null)
        {
            link.seatRefusal = null;
            throw (BotRefusal)refusal.fillInStackTrace();
        }
        return false;
    }

    /** At the end of the run, one member may begin another round while its leader has already stopped. */
    private boolean isLeftBehind()
    {
        return link.isStopping && !link.isTravelling && mates().anyMatch(BotLink::hasReturned);
    }

    @Override
    public <T> T call(final String method, final Map<String, ?> arguments, final Class<T> result)
    {
        final String json = Json.print(JsonValues.treeOf(arguments));
        return RecordViews.read(
            Json.parse(method, link.call(method, () -> player.services().call(method, json))), result);
    }

    @Override
    public long balance(final String asset)
    {
        return patiently(() -> link.call("a read of the balances", () -> player.store().balances()))
            .getOrDefault(asset, 0L);
    }
}

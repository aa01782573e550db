package io.muster.game.typed;

import io.muster.game.LeaveReason;
import io.muster.game.Player;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/** A game that survives a move until one of its inputs makes a common mistake. */
@Rules(name = "cellar", seatsMax = 2)
public final class Cellar extends TypedGame<Cellar.Nest> implements AfterRestore
{
    transient int[] traps = new int[1];
    transient Map<String, Rat> ratByName = new HashMap<>();

    static final class Rat
    {
        int hp = 9;
        transient Player owner;
        transient List<Object> memory = new ArrayList<>();
    }

    static final class Nest
    {
        @Max(2)
        final Entities<Rat> rats = new Entities<>();
    }

    record Snapped(int count) implements TypedEvent
    {
    }

    @Override
    public void afterRestore()
    {
        state.rats.entries().forEach((it) -> ratByName.put(stage.player(it.id()).name(), it.value()));
    }

    @Override
    public void join(final int seat, final Player player)
    {
        ratByName.put(player.name(), state.rats.put(seat, new Rat()));
        state.rats.get(seat).owner = player;
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        ratByName.remove(player.name());
        state.rats.removeIf((it) -> it.owner == player);
    }

    @Input
    void bite(final int seat)
    {
        ratByName.get(stage.player(seat).name()).hp -= 1 + stage.random().nextInt(3);
        stage.setTimer(0, 1);
    }

    @Override
    public void timer(final int timer)
    {
        broadcast(new Snapped(0));
    }

    @Input
    void trap(final int seat, final int effect)
    {
        final int count = traps[0]++;
        final Rat rat = state.rats.get(seat);
        switch (effect)
        {
            case 0 -> rat.hp -= count;
            case 1 -> rat.memory.add(Map.of("traps", count));
            case 2 -> broadcast(new Snapped(count));
            case 3 -> stage.setTimer(1, 9 + count);
            case 4 -> rat.memory.add((IntUnaryOperator)(it) -> it + count);
            default -> rat.memory.add(rat.memory.isEmpty() ? 0 : 1 / count);
        }
    }
}

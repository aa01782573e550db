package games.awkward;

import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Service;
import io.muster.game.typed.Input;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedEvent;
import io.muster.game.typed.TypedGame;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A game and a service whose names GDScript, Godot or the add-on have too. */
@Rules(name = "awkward", seatsMax = 2)
public final class Awkward extends TypedGame<Awkward.Node>
{
    enum Color
    {
        PI, OK, OS, NAME, Timer, timer
    }

    record State(int func, int script, int free, int range, int state, int hitPoints, int hit_points, int _life)
    {
    }

    record Closed(Color signal, int a$b) implements TypedEvent
    {
    }

    static final class Node
    {
        State self;
        int tick;
    }

    @Input
    void connect(final int seat, final int in, final int id, final Color match)
    {
        broadcast(new Closed(match, in + id));
    }
}

@Service
final class Resource
{
    @Callable
    Map<String, List<Optional<Awkward.State>>> get(final Call call, final Awkward.State var, final String await)
    {
        return Map.of(await, List.of(Optional.of(var)));
    }
}

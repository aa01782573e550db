package author;

import io.muster.game.Attribute;
import io.muster.game.Description;
import io.muster.game.Dice;
import io.muster.game.Stage;
import io.muster.game.host.Repertoire;
import io.muster.game.instance.InstanceCounters;
import org.agrona.DirectBuffer;

/** A stage of the author's own, which also uses members that have no bridge. */
public final class Unbridged implements Stage
{
    static Object[] uses(final Attribute attribute, final InstanceCounters counters)
    {
        return new Object[]{attribute.kind(), Repertoire.class, counters.outputsPressed};
    }

    @Override public int seatsMax() { return 1; }
    @Override public Dice dice() { return null; }
    @Override public Description description() { return null; }
    @Override public void send(final int seat, final DirectBuffer payload, final int offset, final int length) { }
    @Override public void broadcast(final DirectBuffer payload, final int offset, final int length) { }
    @Override public void release(final int seat) { }
    @Override public void end() { }
}

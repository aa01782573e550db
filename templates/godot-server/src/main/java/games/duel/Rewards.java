package games.duel;

import io.muster.game.service.Call;
import io.muster.game.service.Hook;
import io.muster.game.service.MatchEnd;
import io.muster.game.service.On;
import io.muster.game.service.Service;

/** Pays for each match. The hook runs once for each player in a result. */
@Service
final class Rewards
{
    @On(Hook.MATCH_ENDED)
    void pay(final Call call, final MatchEnd end)
    {
        call.grant("coins", end.rank() == 1 ? 10 : 2);
    }
}

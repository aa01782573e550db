package games.market;

import io.muster.game.Config;

import java.util.Map;

@Config
record Tuning(@Config.Public int step, Map<String, Integer> prices)
{
}

package games.market;

import io.muster.game.Edition;

@Edition(1)
final class Project
{
}

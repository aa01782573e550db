/** The edition turns on the safe rules of Muster for the whole project. */
@Edition(1)
package games.duel;

import io.muster.game.Edition;

/**
 * The API for authors of games.
 * <p>
 * An author implements {@link io.muster.game.Game} and registers it with a {@link io.muster.game.GameType}. The game
 * acts through {@link io.muster.game.Stage}, and {@link io.muster.game.Rehearsal} runs it in a unit test:
 * <pre>
 *   public final class Echo implements Game
 *   {
 *       private Stage stage;
 *
 *       public void init(final Stage stage)
 *       {
 *           this.stage = stage;
 *       }
 *
 *       public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
 *       {
 *           stage.send(seat, payload, offset, length);
 *       }
 *   }
 * </pre>
 * A game that remembers its players reads their {@link io.muster.game.Account}, and changes it with
 * {@link io.muster.game.Stage#write}.
 * <p>
 * One worker thread owns each game and all objects passed to it. The exception is {@link io.muster.game.LoadingGame},
 * which loads on another thread.
 */
package io.muster.game;

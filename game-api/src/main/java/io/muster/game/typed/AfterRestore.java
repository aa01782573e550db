package io.muster.game.typed;

/**
 * A {@link TypedGame} that rebuilds its {@code transient} fields, which no snapshot has.
 * <pre>
 *   transient Map&lt;String, Hero&gt; heroByName = new HashMap&lt;&gt;();
 *
 *   public void afterRestore() { state.heroes.forEach((hero) -&gt; heroByName.put(hero.name, hero)); }
 * </pre>
 */
public interface AfterRestore
{
    /**
     * Rebuilds the transient fields from the state. Called after {@link TypedGame#start} and the restore of a snapshot:
     * on a standby, after a move or a restart, and in a replay. The stage has its players, tick and timers by then.
     * <p>
     * The original game does not get this call, and the copy must continue as the original does. So the method must
     * not change the state, draw a random number, send or write.
     */
    void afterRestore();
}

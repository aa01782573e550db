/**
 * The rules of earlier releases. They exist only because a stored version must still run, and because a saved game, a
 * standby and a capture must repeat their steps. Games do not use this package, and any thread may call it.
 * <p>
 * A jar without the {@link io.muster.game.old.JarMark} keeps each {@link io.muster.game.old.OldJarRule}. An instance
 * keeps the {@link io.muster.game.old.InstanceRules} under which it began. Other packages ask here for one rule by its
 * name, and never for a release or a number.
 */
package io.muster.game.old;

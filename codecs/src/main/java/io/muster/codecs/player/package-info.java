/**
 * The requests and replies of the Java SDK, and the rules that the schema declares for them. {@code Messages},
 * {@code PlayerDispatcher} and {@code RefusalClass} are generated. Each object belongs to one thread.
 */
package io.muster.codecs.player;

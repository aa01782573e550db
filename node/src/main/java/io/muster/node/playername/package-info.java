/**
 * Rules for the names of players: cleaning, valid characters, and the key by which two names are the same.
 * <p>
 * Neither receives nor sends messages. Any thread may use {@link io.muster.node.playername.NameRules}.
 * The master never computes any of this, since the results depend on a version of Unicode. The rules accept the
 * characters of Unicode 13 alone, so that nodes on different JDKs have the same results. The JDK and a small
 * table are sufficient for that; ICU4J would be a library of 15 MB.
 */
package io.muster.node.playername;

/** The record of the changes that a restore must not undo. Any thread may use it. */
package io.muster.world.erasure;

/**
 * The notifications that the core of the engine gives its features. The engine's thread owns everything.
 */
package io.muster.master.engine.feature;

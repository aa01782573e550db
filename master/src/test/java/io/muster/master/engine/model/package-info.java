/**
 * A model of the engine's rules, written with maps, lists and texts, and random runs that compare it with the engine.
 * Both must send the same events.
 */
package io.muster.master.engine.model;

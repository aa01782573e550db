/**
 * The engine's clock, its digest and its refusal counts. The engine's thread owns them. The clock never reads the
 * system's time.
 */
package io.muster.master.engine.log;

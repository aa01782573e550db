/** Tests of the limits and times in the log. */
package io.muster.master.engine.settings;

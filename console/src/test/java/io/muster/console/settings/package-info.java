/** Tests of the commands about settings. */
package io.muster.console.settings;

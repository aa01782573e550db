/** Tests of the calls about accounts and the store. Each runs on the thread of its test. */
package io.muster.console.world;

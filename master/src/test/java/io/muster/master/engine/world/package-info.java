/** Tests of the master's part of accounts and the store. Each test runs on one thread. */
package io.muster.master.engine.world;

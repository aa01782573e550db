/** Tests of the budget of a server's disk. */
package io.muster.server.disk;

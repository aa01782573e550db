/** Tests of elections on slow machines. */
package io.muster.master.election;

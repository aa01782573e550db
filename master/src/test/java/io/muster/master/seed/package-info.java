/** Tests of the decision whether a replica may join the cluster. */
package io.muster.master.seed;

/** Tests of the commands of operators. Each runs on the thread of its test, or on those of a status page. */
package io.muster.world.operator;

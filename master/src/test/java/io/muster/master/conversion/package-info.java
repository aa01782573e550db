/** Tests of the first start on old data. */
package io.muster.master.conversion;

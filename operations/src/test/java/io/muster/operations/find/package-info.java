/** Tests that conditions are parsed into queries. */
package io.muster.operations.find;

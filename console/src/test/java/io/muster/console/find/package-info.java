/** Tests that conditions are parsed into queries. */
package io.muster.console.find;

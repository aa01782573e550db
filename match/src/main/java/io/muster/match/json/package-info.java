/**
 * Reads the JSON files that people write, and reports errors with their line and column. Not used on the path of
 * tickets. The calling thread owns each object.
 */
package io.muster.match.json;

/**
 * The hooks by which the session agent notifies its features, and their clock. The agent's thread calls them.
 */
package io.muster.session.feature;

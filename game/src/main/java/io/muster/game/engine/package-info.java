/**
 * Engine servers: games whose instances are processes of Godot, Unity or Unreal. An {@code EngineGame} belongs to its
 * worker's thread, and {@code EngineLink} to the thread of the game agent. The thread {@code engine-servers} owns the
 * pools and their servers. Other threads copy builds, read output, and serve the ports of the SDKs.
 */
package io.muster.game.engine;

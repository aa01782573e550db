/**
 * Services: code that runs for an account outside a game, such as a shop or a daily reward. {@link
 * io.muster.game.service.Service} is the class to read first. Each call runs on one thread, with an object of its own.
 */
package io.muster.game.service;

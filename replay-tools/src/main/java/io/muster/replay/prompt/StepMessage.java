package io.muster.replay.prompt;

/**
 * A command that a node sent, or an event that the master sent because of it.
 *
 * @param isEvent    true for an event.
 * @param nodeId     of the node that sent the command or receives the event.
 * @param number     sequence number of the command or the event.
 * @param type       name in the schema.
 * @param userId     that the message names, or 0.
 * @param instanceId that the message names, or 0.
 * @param name       of the player, or empty.
 * @param text       the whole message, as text or as a JSON object.
 */
record StepMessage(
    boolean isEvent,
    int nodeId,
    long number,
    String type,
    long userId,
    long instanceId,
    String name,
    String text)
{
}

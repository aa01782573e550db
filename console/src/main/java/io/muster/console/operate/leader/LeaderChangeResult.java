package io.muster.console.operate.leader;

import com.fasterxml.jackson.databind.node.ObjectNode;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The result of a change of the leader. The names are the keys of its JSON form.
 *
 * @param operation      its id.
 * @param from           name of the previous leader.
 * @param to             name of the new leader.
 * @param gapMs          longest time that a command of the console waited for its reply.
 * @param commandsResent commands of the console that were sent again.
 * @param commandsLost   commands of the console that never received a reply.
 */
record LeaderChangeResult(
    long operation,
    String from,
    String to,
    long termBefore,
    long termAfter,
    long gapMs,
    int commandsResent,
    int commandsLost)
{
    ObjectNode json()
    {
        return JSON.valueToTree(this);
    }
}

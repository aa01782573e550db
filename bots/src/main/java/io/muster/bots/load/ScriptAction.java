package io.muster.bots.load;

/** The actions of a script, which begins with CONNECT and ends with LOGOUT. */
public enum ScriptAction
{
    /** Logs in; later in a script it drops the connection and resumes. */
    CONNECT,
    /** Takes a seat. The first player of an instance creates it, and the others join. */
    SEAT,
    INPUT,
    /** Gives up the seat, unless the game has ended. */
    LEAVE,
    FIND,
    DESCRIBE,
    /** Checks the state of the user, and logs out. */
    LOGOUT
}

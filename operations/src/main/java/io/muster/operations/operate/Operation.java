package io.muster.operations.operate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

/** An operation as the replicas know it. @param row with the columns of the table {@code operations}. */
public record Operation(ObjectNode row)
{
    public long id()
    {
        return row.path("id").asLong();
    }

    /** Returns the kind, such as {@code drain}. */
    public String kind()
    {
        return row.path("kind").asText();
    }

    /** Returns {@code running}, {@code paused}, {@code done}, {@code failed}, {@code refused} or {@code cancelled}. */
    public String state()
    {
        return row.path("state").asText();
    }

    /** Returns a value of another column, such as {@code cancelledBy}, or an empty text. */
    public String text(final String column)
    {
        return row.path(column).asText();
    }

    /** Returns a number of another column, or 0. */
    public long number(final String column)
    {
        return row.path(column).asLong();
    }

    /** True if it has started and not ended. */
    public boolean isActive()
    {
        return state().equals("running") || state().equals("paused");
    }

    public boolean isDone()
    {
        return state().equals("done");
    }

    /** Returns this operation. @throws io.muster.node.error.CodedException ENDED_OTHERWISE, unless it is done. */
    public Operation requireDone()
    {
        if (!isDone())
        {
            throw otherResult();
        }
        return this;
    }

    /** Returns the error for an operation that has ended and is not done. */
    public CodedException otherResult()
    {
        return ErrorCode.ENDED_OTHERWISE.exception(this + " has ended otherwise: " + OperationText.result(this));
    }

    /** Returns the name for messages, such as {@code roll op-418}. */
    @Override
    public String toString()
    {
        return kind() + " op-" + id();
    }
}

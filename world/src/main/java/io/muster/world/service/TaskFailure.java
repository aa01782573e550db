package io.muster.world.service;

import io.muster.codecs.RefusalCode;

/**
 * The reason why a {@link Task} was put off. It is stored with the task.
 *
 * @param callId  of the last attempt, or 0.
 * @param sinceMs the time of the first failure.
 * @param release the {@link Catalog#release} of the last attempt.
 * @param order   the version of the task's first document, which is its place among the work of its owner.
 * @param key     of the random numbers. All attempts have the same key, so a failure gives no new draw.
 */
record TaskFailure(RefusalCode code, String detail, long callId, long sinceMs, long release, long order, byte[] key)
{
    /** True if time alone is unlikely to help. Such work is listed for operators, and holds up no other work. */
    static boolean isLasting(final RefusalCode code)
    {
        return Reply.of(code).isFault() || code == RefusalCode.OWNER_FULL || code == RefusalCode.RECEIVER_UNKNOWN ||
            code == RefusalCode.RECEIPT_UNCHECKED;
    }
}

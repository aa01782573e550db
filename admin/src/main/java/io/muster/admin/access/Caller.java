package io.muster.admin.access;

import io.muster.node.error.ErrorCode;

/**
 * The sender of a request.
 *
 * @param tokenId 0 for the token of the file {@code admin.tokenFile}.
 * @param name    of the token, for the audit.
 * @param address of the client.
 */
public record Caller(long tokenId, String name, Role role, String address)
{
    /** @throws io.muster.node.error.CodedException ROLE_MISSING. */
    public void require(final Role required)
    {
        if (!role.includes(required))
        {
            throw ErrorCode.ROLE_MISSING.exception("the role " + required.word() + " is required, and the token " +
                name + " has " + role.word());
        }
    }
}

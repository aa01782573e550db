package io.muster.admin.access;

import io.muster.node.error.ErrorCode;

import java.util.stream.Stream;

/**
 * The sender of a request.
 *
 * @param tokenId 0 for the token of the file {@code admin.tokenFile}.
 * @param name    of the token, for the audit.
 * @param address of the client.
 */
public record Caller(long tokenId, String name, Role role, String address)
{
    /**
     * @param roles as the contract has them: one, or alternatives such as {@code operator|deployer}.
     * @throws io.muster.node.error.CodedException ROLE_MISSING.
     */
    public void require(final String roles)
    {
        if (Stream.of(roles.split("\\|")).map(Role::of).noneMatch(role::includes))
        {
            throw ErrorCode.ROLE_MISSING.exception("the role " + roles.replace("|", " or ") +
                " is required, and the token " + name + " has " + role.word());
        }
    }
}

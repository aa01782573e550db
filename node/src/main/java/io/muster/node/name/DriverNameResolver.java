package io.muster.node.name;

import io.aeron.driver.NameResolverAgent;

import java.net.InetAddress;

/**
 * The name resolver of a media driver. The driver runs lookups and the creation of publications and subscriptions in
 * one queue, and an election waits for that queue. With Aeron's own resolver, slow lookups of a dead leader's name
 * delay the election until the driver's clients time out.
 */
public record DriverNameResolver(HostAddresses addresses) implements NameResolverAgent
{
    @Override
    public InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution)
    {
        return addresses.addressOf(name);
    }
}

package io.muster.world.outside;

import io.muster.world.purchase.Sellers;

import java.util.Map;

/** The hosts and the stores of a world node. */
public record Outside(Hosts hosts, Sellers sellers)
{
    /** Has neither. */
    public static final Outside NONE = new Outside(new ListedHosts(Map.of(), null, null),
        new Sellers(Map.of(), (name) -> Runnable::run, () -> 0, (warning) -> {}));
}

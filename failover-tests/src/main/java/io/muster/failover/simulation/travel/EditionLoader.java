package io.muster.failover.simulation.travel;

import io.muster.game.GameType;
import io.muster.game.runner.Editions;

import java.lang.reflect.Proxy;
import java.net.URL;

/** Stands for the jar of a project with the edition. A game node reads the edition from the loader of a game's type. */
final class EditionLoader extends ClassLoader
{
    private static final EditionLoader INSTANCE = new EditionLoader();

    private EditionLoader()
    {
        super(EditionLoader.class.getClassLoader());
    }

    /** Returns a type that has the edition, and otherwise is the given type. */
    static GameType withEdition(final GameType type)
    {
        return (GameType)Proxy.newProxyInstance(
            INSTANCE, new Class<?>[]{ GameType.class }, (proxy, method, arguments) -> method.invoke(type, arguments));
    }

    @Override
    protected URL findResource(final String name)
    {
        return name.equals(Editions.FILE) ? EditionLoader.class.getResource("edition.txt") : null;
    }
}

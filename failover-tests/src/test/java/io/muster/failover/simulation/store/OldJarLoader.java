package io.muster.failover.simulation.store;

import io.muster.game.old.JarMark;

import java.net.URL;
import java.net.URLClassLoader;

/** Loads a class of the tests and its nested classes again, as those of a stored version without the mark. */
final class OldJarLoader extends URLClassLoader implements JarMark.Loader
{
    private final String outer;

    OldJarLoader(final Class<?> outer)
    {
        super(new URL[]{ outer.getProtectionDomain().getCodeSource().getLocation() }, outer.getClassLoader());
        this.outer = outer.getName();
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolves) throws ClassNotFoundException
    {
        if (!name.startsWith(outer))
        {
            return super.loadClass(name, resolves);
        }
        final Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    @Override
    public boolean isOld()
    {
        return true;
    }

    @Override
    public boolean lists(final String className)
    {
        return true;
    }
}

package io.muster.node.key;

import io.muster.node.error.CodedException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Checks the file with the secrets every second, on a thread of its own, so that a secret can be replaced without a
 * restart. A file with an error changes nothing.
 */
public final class KeyFileWatcher implements AutoCloseable
{
    private static final long INTERVAL_MS = TimeUnit.SECONDS.toMillis(1);

    private final String setting;
    private final Path file;
    private final Consumer<String> warnings;
    private final CountDownLatch isClosed = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "key-file");
    private volatile KeyFile contents;
    private Consumer<KeyFile> beforeUse = (changed) -> {};
    private Runnable afterCheck = () -> {};
    private String lastWarning = "";

    /**
     * @param setting  the name of the setting that names the file, for messages.
     * @param warnings receives an error code and a sentence, once for each error.
     * @throws CodedException if the file is not valid.
     */
    public KeyFileWatcher(final String setting, final Path file, final Consumer<String> warnings)
    {
        this.setting = setting;
        this.file = file;
        this.warnings = warnings;
        contents = KeyFile.read(setting, file);
        thread.setDaemon(true);
    }

    /** Passes the present contents to a listener, and later each change before it is used. Precedes the start. */
    public KeyFileWatcher announceTo(final Consumer<KeyFile> listener)
    {
        beforeUse = listener;
        listener.accept(contents);
        return this;
    }

    /** Gives the thread a further task for each second. Precedes the start. */
    public KeyFileWatcher alsoRun(final Runnable task)
    {
        afterCheck = task;
        return this;
    }

    /** Starts the thread. */
    public KeyFileWatcher start()
    {
        thread.start();
        return this;
    }

    /** Returns the secrets. The list is another one after a change. Any thread may call this method. */
    public List<byte[]> secrets()
    {
        return contents.secrets();
    }

    /** Returns the contents of the file. Any thread may call this method. */
    public KeyFile contents()
    {
        return contents;
    }

    /** Reads the file once. The thread does the same after each change. */
    public void check()
    {
        try
        {
            final KeyFile latest = KeyFile.read(setting, file);
            if (!Arrays.deepEquals(latest.secrets().toArray(), secrets().toArray()) ||
                latest.encryption() != contents.encryption())
            {
                beforeUse.accept(latest);
                contents = latest;
            }
            lastWarning = "";
        }
        catch (final CodedException ex)
        {
            if (!ex.getMessage().equals(lastWarning))
            {
                lastWarning = ex.getMessage();
                warnings.accept(lastWarning + "; the previous secrets stay in use");
            }
        }
    }

    private void run()
    {
        try
        {
            Object previous = null;
            Object beforePrevious = null;
            while (!isClosed.await(INTERVAL_MS, TimeUnit.MILLISECONDS))
            {
                // Times of files are coarse, so a change is also read in the next second.
                final Object version = version();
                if (!version.equals(previous) || !version.equals(beforePrevious) || !lastWarning.isEmpty())
                {
                    check();
                }
                afterCheck.run();
                beforePrevious = previous;
                previous = version;
            }
        }
        catch (final InterruptedException ignored)
        {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns a value that changes with the file, its contents and its mode, and always if those are not known. */
    private Object version()
    {
        try
        {
            return Files.readAttributes(file, "unix:ino,ctime");
        }
        catch (final IOException | UnsupportedOperationException ex)
        {
            return new Object();
        }
    }

    @Override
    public void close()
    {
        isClosed.countDown();
    }
}

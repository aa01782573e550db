package io.muster.master.engine.slab;

import org.agrona.concurrent.UnsafeBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * A pool of pages of equal size outside the heap, identified by numbers.
 * <p>
 * The page that was freed last is allocated first. Memory is never returned (see {@link ChunkedMemory}, which also sets
 * the limit). No result may depend on a page's number, because it depends on earlier allocations.
 */
public final class PagePool
{
    /** No page. */
    public static final int NONE = -1;

    private final int pageBytes;
    private final ChunkedMemory chunks;
    private int fresh;
    private int freed = NONE;

    /** Creates an empty pool. */
    public PagePool(final int pageBytes)
    {
        this.pageBytes = pageBytes;
        chunks = new ChunkedMemory(pageBytes);
    }

    /** Allocates a page, filled with zeros. */
    public int allocate()
    {
        if (freed == NONE)
        {
            chunks.ensure(fresh);
            return fresh++;
        }
        final int page = freed;
        freed = buffer(page).getInt(offset(page), LITTLE_ENDIAN);
        clear(page);
        return page;
    }

    /** Frees a page. */
    public void free(final int page)
    {
        buffer(page).putInt(offset(page), freed, LITTLE_ENDIAN);
        freed = page;
    }

    /** Fills a page with zeros. */
    public void clear(final int page)
    {
        buffer(page).setMemory(offset(page), pageBytes, (byte)0);
    }

    /** Returns the buffer that contains a page, at {@link #offset}. */
    public UnsafeBuffer buffer(final int page)
    {
        return chunks.buffer(page);
    }

    /** Returns the offset of a page in its {@link #buffer}. */
    public int offset(final int page)
    {
        return chunks.offset(page);
    }

    /**
     * Returns the address of a page, for access in native byte order without a buffer's checks. It becomes invalid when
     * another page is allocated.
     */
    public long address(final int page)
    {
        return chunks.address(page);
    }

    /** Returns the highest number of pages that were in use at once. All page numbers are below it. */
    public int limit()
    {
        return fresh;
    }

    /** Returns the bytes of all pages, free ones included. */
    public long bytes()
    {
        return chunks.bytes();
    }
}

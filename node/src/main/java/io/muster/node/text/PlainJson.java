package io.muster.node.text;

import com.fasterxml.jackson.databind.ObjectMapper;

/** The mapper with Jackson's defaults. Each further mapper would learn the same types again. */
public final class PlainJson
{
    /** Nobody may configure it. */
    public static final ObjectMapper JSON = new ObjectMapper();

    private PlainJson()
    {
    }
}

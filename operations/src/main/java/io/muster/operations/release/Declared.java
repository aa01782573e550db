package io.muster.operations.release;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;

import java.util.List;

/**
 * Something of a version on which stored data or clients rely. The store keeps documents and timers as JSON of this
 * record, so the names of the components and of the sorts never change.
 *
 * @param names   by which the store or a caller finds it. New timers and new clients use the last name.
 * @param version of a document's {@code @Saved}.
 * @param mark    0 if the version is an old jar, and otherwise 1.
 * @param value   the record, or the parameters of a method; null for a hook and a job.
 * @param result  of a method, or null.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
record Declared(
    Sort sort, List<String> names, int version, @JsonProperty("edition") int mark, ValueShape value, ValueShape result)
{
    enum Sort
    {
        DOCUMENT("document"), TIMER("timer"), NOTICE("notice"), CONFIG("public balance data"),
        PLAYER_METHOD("method"), BACKEND_METHOD("method"), HOOK("hook"), JOB("job");

        final String noun;

        Sort(final String noun)
        {
            this.noun = noun;
        }
    }

    /** True if the version has the rules of an old jar, which checks no limits and hides no unknown constants. */
    boolean hasOldRules()
    {
        return mark == 0;
    }

    String name()
    {
        return names.get(names.size() - 1);
    }

    /** Returns the name for messages, such as {@code document daily}. */
    String label()
    {
        return sort.noun + " " + name();
    }

    /** True for a document and a timer. */
    boolean outlivesVersion()
    {
        return sort == Sort.DOCUMENT || sort == Sort.TIMER;
    }
}

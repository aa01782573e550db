package io.muster.game;

import io.muster.codecs.Keyword;

/**
 * The description of an instance in release 022749e. An {@link InstanceDescription} is one, so that
 * {@link Stage#description()} has both return types. The methods are documented there.
 *
 * @deprecated use {@link InstanceDescription}.
 */
@Deprecated
public sealed class Description permits InstanceDescription
{
    /** Holds the values. It may be this object, since the subclass overrides each method that only forwards. */
    private final InstanceDescription target;

    public Description(final Vocabulary vocabulary)
    {
        target = new InstanceDescription(vocabulary.schema);
    }

    Description()
    {
        target = (InstanceDescription)this;
    }

    public Description set(final String attribute, final String word)
    {
        target.set(attribute, word);
        return this;
    }

    public Description set(final String attribute, final long number)
    {
        target.set(attribute, number);
        return this;
    }

    public Description clear(final String attribute)
    {
        target.clear(attribute);
        return this;
    }

    public Description tag(final String tag, final boolean isOn)
    {
        target.tag(tag, isOn);
        return this;
    }

    public String word(final String attribute)
    {
        return target.word(attribute);
    }

    public long number(final String attribute, final long defaultValue)
    {
        return target.number(attribute, defaultValue);
    }

    public boolean isTagged(final String tag)
    {
        return target.isTagged(tag);
    }

    public boolean isTagged(final int tag)
    {
        return target.isTagged(tag);
    }

    public boolean isChanged()
    {
        return target.isChanged();
    }

    public int attributeCount()
    {
        return target.attributeCount();
    }

    public boolean isSet(final int attribute)
    {
        return target.isSet(attribute);
    }

    public int tagCount()
    {
        return target.tagCount();
    }

    public long tags()
    {
        return target.tags();
    }

    public void restore(final long setTags)
    {
        target.restore(setTags);
    }

    /** See {@link InstanceDescription#schema}. */
    public Vocabulary vocabulary()
    {
        return new Vocabulary(target.schema());
    }

    /** See {@link InstanceDescription#markSent}. */
    public void wasTold()
    {
        target.markSent();
    }

    /** For the host: returns the value of an attribute that is set, encoded as in messages. */
    public long value(final int attribute)
    {
        return isWord(attribute) ? Keyword.of(target.word(attribute)) : target.number(attribute);
    }

    /** For the host: sets an attribute to a {@link #value}. */
    public void restore(final int attribute, final long value)
    {
        final String name = target.schema().attributes().get(attribute).name();
        if (isWord(attribute))
        {
            target.set(name, Keyword.text(value));
        }
        else
        {
            target.set(name, value);
        }
    }

    private boolean isWord(final int attribute)
    {
        return target.schema().attributes().get(attribute).kind() == AttributeKind.WORD;
    }
}

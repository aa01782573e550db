package io.muster.game.typed;

import io.muster.game.old.OldSampleForm;

/** The type of a sample game whose state has its {@link OldSampleForm}. */
final class OldSampleType<G extends TypedGame<S>, S> extends TypedGameType<G, S>
{
    private final TypedGameType<G, S> type;
    private final OldSampleForm<S> form;

    OldSampleType(final TypedGameType<G, S> type, final OldSampleForm<S> form)
    {
        super(form.shape(), type.rewindTicks);
        this.type = type;
        this.form = form;
    }

    @Override
    public String name()
    {
        return type.name();
    }

    @Override
    public int seatsMax()
    {
        return type.seatsMax();
    }

    @Override
    public int spectatorsMax()
    {
        return type.spectatorsMax();
    }

    @Override
    protected G newRules()
    {
        return type.newRules();
    }

    @Override
    protected S newState()
    {
        return type.newState();
    }

    @Override
    protected void writeState(final S state, final int[] slots)
    {
        form.write(state, slots);
    }

    @Override
    protected void readState(final S state, final int[] slots)
    {
        form.read(state, slots);
    }

    @Override
    protected void callInput(final G game, final int number, final int seat, final int[] slots)
    {
        type.callInput(game, number, seat, slots);
    }

    @Override
    protected int writeEvent(final TypedEvent event, final int[] slots)
    {
        return type.writeEvent(event, slots);
    }
}

package io.muster.replay.release;

class Release93ca4c75Test extends ReleaseContract
{
    @Override
    String commit()
    {
        return "93ca4c75";
    }
}

package io.tidemark.core.command;

/** The body of a {@link NoOp}, version 1: no bytes. */
final class NoOpCodec implements BodyCodec<NoOp> {

    @Override
    public int bytes(NoOp command) {
        return 0;
    }

    @Override
    public void write(NoOp command, EntryWriter body) {
        // A NoOp has no body.
    }

    @Override
    public NoOp read(long timeMillis, EntryReader body) {
        return new NoOp(timeMillis);
    }
}

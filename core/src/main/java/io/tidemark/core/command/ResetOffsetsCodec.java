package io.tidemark.core.command;

/** The body of a {@link ResetOffsets}, version 1. The layout is that of {@link CommitOffsetsCodec}. */
final class ResetOffsetsCodec implements BodyCodec<ResetOffsets> {

    private final CommitOffsetsCodec positions = new CommitOffsetsCodec();

    @Override
    public int bytes(ResetOffsets command) {
        return positions.bytes(command.positions());
    }

    @Override
    public void write(ResetOffsets command, EntryWriter body) {
        positions.write(command.positions(), body);
    }

    @Override
    public ResetOffsets read(long timeMillis, EntryReader body) throws DamagedCommandException {
        return new ResetOffsets(positions.read(timeMillis, body));
    }
}

package io.tidemark.core.command;

import java.util.List;

/**
 * Maps a command class to its type number and codec.
 *
 * @param number the type byte in a log entry
 * @param kind the command class
 * @param codec the codec for the command's body
 */
record CommandType<C extends Command>(int number, Class<C> kind, BodyCodec<C> codec) {

    private static final List<CommandType<?>> ALL = List.of(
            new CommandType<>(1, CommitOffsets.class, new CommitOffsetsCodec()),
            new CommandType<>(2, ResetOffsets.class, new ResetOffsetsCodec()),
            new CommandType<>(3, ReleaseOffsets.class, new ReleaseOffsetsCodec()),
            new CommandType<>(4, DeleteOffsets.class, new DeleteOffsetsCodec()),
            new CommandType<>(5, CloneGroup.class, new CloneGroupCodec()),
            new CommandType<>(6, NoOp.class, new NoOpCodec()),
            new CommandType<>(7, RaiseFormatLevel.class, new RaiseFormatLevelCodec()),
            new CommandType<>(8, ClaimBroker.class, new ClaimBrokerCodec()),
            new CommandType<>(9, ForgetBroker.class, new ForgetBrokerCodec()),
            new CommandType<>(10, WriteBrokerOffsets.class, WriteBrokerOffsetsCodec.LEVEL_THREE),
            new CommandType<>(11, AdvanceBrokerOffsets.class, new AdvanceBrokerOffsetsCodec()),
            new CommandType<>(12, Authored.class, new AuthoredCodec()),
            new CommandType<>(13, RestoreOffsets.class, new RestoreOffsetsCodec()),
            new CommandType<>(14, CreateBookmark.class, new CreateBookmarkCodec()),
            new CommandType<>(15, DeleteBookmark.class, new DeleteBookmarkCodec()),
            new CommandType<>(16, ClaimGroup.class, new ClaimGroupCodec()),
            new CommandType<>(17, ReleaseGroupClaim.class, new ReleaseGroupClaimCodec()),
            new CommandType<>(18, ConditionalCommit.class, new ConditionalCommitCodec()),
            new CommandType<>(19, WriteBrokerOffsets.class, WriteBrokerOffsetsCodec.LEVEL_FIVE),
            new CommandType<>(20, NoteBroker.class, new NoteBrokerCodec()),
            new CommandType<>(21, WriteBrokerOffsets.class, WriteBrokerOffsetsCodec.ADMIN_CHANGE));

    static CommandType<?> of(Command command) {
        for (CommandType<?> type : ALL) {
            if (type.encodes(command)) {
                return type;
            }
        }
        throw new IllegalArgumentException("no command type is registered for " + command);
    }

    /** @throws UnknownCommandException if this build has no type with that number */
    static CommandType<?> numbered(int number) throws UnknownCommandException {
        for (CommandType<?> type : ALL) {
            if (type.number == number) {
                return type;
            }
        }
        throw new UnknownCommandException("type=" + number + ", this node knows types 1 to " + ALL.size());
    }

    private boolean encodes(Command command) {
        return kind.isInstance(command) && codec.encodes(kind.cast(command));
    }

    /** Returns the encoded size of the command's body, in bytes. */
    int bodyBytes(Command command) {
        return codec.bytes(kind.cast(command));
    }

    void writeBody(Command command, EntryWriter body) {
        codec.write(kind.cast(command), body);
    }

    Command readBody(long timeMillis, EntryReader body) throws CommandFormatException {
        return codec.read(timeMillis, body);
    }
}

package io.tidemark.table.command;

import java.util.List;
import java.util.function.Predicate;

/**
 * A type of log entry.
 *
 * @param number the type byte in a log entry
 * @param encodes whether a command has this type
 */
record CommandType(int number, Predicate<Command> encodes, Reader reader) {

    static final int AUTHORED = 12;

    private static final List<CommandType> ALL = List.of(
            new CommandType(1, CommitOffsets.class::isInstance, CommitOffsets::readBody),
            new CommandType(2, ResetOffsets.class::isInstance, ResetOffsets::readBody),
            new CommandType(3, ReleaseOffsets.class::isInstance, ReleaseOffsets::readBody),
            new CommandType(4, DeleteOffsets.class::isInstance, DeleteOffsets::readBody),
            new CommandType(5, CloneGroup.class::isInstance, CloneGroup::readBody),
            new CommandType(6, NoOp.class::isInstance, NoOp::readBody),
            new CommandType(7, RaiseFormatLevel.class::isInstance, RaiseFormatLevel::readBody),
            new CommandType(8, ClaimBroker.class::isInstance, ClaimBroker::readBody),
            new CommandType(9, ForgetBroker.class::isInstance, ForgetBroker::readBody),
            brokerWrite(10, false, false),
            new CommandType(11, AdvanceBrokerOffsets.class::isInstance, AdvanceBrokerOffsets::readBody),
            new CommandType(AUTHORED, Authored.class::isInstance, Authored::readBody),
            new CommandType(13, RestoreOffsets.class::isInstance, RestoreOffsets::readBody),
            new CommandType(14, CreateBookmark.class::isInstance, CreateBookmark::readBody),
            new CommandType(15, DeleteBookmark.class::isInstance, DeleteBookmark::readBody),
            new CommandType(16, ClaimGroup.class::isInstance, ClaimGroup::readBody),
            new CommandType(17, ReleaseGroupClaim.class::isInstance, ReleaseGroupClaim::readBody),
            new CommandType(18, ConditionalCommit.class::isInstance, ConditionalCommit::readBody),
            brokerWrite(19, true, false),
            new CommandType(20, NoteBroker.class::isInstance, NoteBroker::readBody),
            brokerWrite(21, true, true));

    /** Reads what {@link Command#writeBody} wrote. Throws {@link IllegalArgumentException} if the body is corrupt. */
    @FunctionalInterface
    interface Reader {
        Command read(long timeMillis, EntryReader body) throws UnknownCommandException;
    }

    private static CommandType brokerWrite(int number, boolean isLevelFive, boolean hasPrevious) {
        return new CommandType(
                number,
                command -> command instanceof WriteBrokerOffsets write
                        && write.isLevelFive() == isLevelFive
                        && (write.previous() != null) == hasPrevious,
                (timeMillis, body) -> WriteBrokerOffsets.readBody(timeMillis, body, isLevelFive, hasPrevious));
    }

    static CommandType of(Command command) {
        for (CommandType type : ALL) {
            if (type.encodes.test(command)) {
                return type;
            }
        }
        throw new IllegalArgumentException("no command type is registered for " + command);
    }

    /** @throws UnknownCommandException if this build has no type with that number */
    static CommandType numbered(int number) throws UnknownCommandException {
        for (CommandType type : ALL) {
            if (type.number == number) {
                return type;
            }
        }
        throw new UnknownCommandException("type=" + number + ", this node knows types 1 to " + ALL.size());
    }
}

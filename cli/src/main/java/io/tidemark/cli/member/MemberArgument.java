package io.tidemark.cli.member;

import io.tidemark.client.ServerAddress;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A node's name and Raft address, given as NAME=HOST:PORT. */
record MemberArgument(String name, ServerAddress raft) {

    static final MemberArgument NONE = new MemberArgument("", new ServerAddress("none", 1));

    static final class Converter implements ITypeConverter<MemberArgument> {

        @Override
        public MemberArgument convert(String text) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw new TypeConversionException("'" + text + "' is not a valid member, expected NAME=HOST:PORT");
            }
            try {
                return new MemberArgument(text.substring(0, equals), ServerAddress.parse(text.substring(equals + 1)));
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}

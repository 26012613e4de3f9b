package io.tidemark.cli.connect;

import io.tidemark.client.ServerAddress;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A node as given on the command line: {@code host:port} or {@code name=host:port}. */
public record NamedServer(Optional<String> name, ServerAddress address) {

    static final class Converter implements ITypeConverter<NamedServer> {

        @Override
        public NamedServer convert(String text) {
            int equals = text.indexOf('=');
            try {
                ServerAddress address =
                        ServerAddress.parse(text.substring(equals + 1).strip());
                return new NamedServer(
                        equals < 0
                                ? Optional.empty()
                                : Optional.of(text.substring(0, equals).strip()),
                        address);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}

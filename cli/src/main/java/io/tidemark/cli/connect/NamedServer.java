package io.tidemark.cli.connect;

import io.tidemark.client.ServerAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A node as given on the command line: {@code host:port} or {@code name=host:port}. */
public record NamedServer(Optional<String> name, ServerAddress address) {

    /** The nodes in one argument. */
    record Several(List<NamedServer> servers) {}

    /** Accepts what a broker's {@code tidemarkServers} does: either separator, empty parts, blanks and quotes. */
    static final class Converter implements ITypeConverter<Several> {
        private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
        private static final Pattern OUTER_BLANKS = Pattern.compile("^[\\s\\h]+|[\\s\\h]+$");

        @Override
        public Several convert(String text) {
            List<NamedServer> servers = Arrays.stream(unwrap(text).split("[,;]", -1))
                    .map(Converter::unwrap)
                    .filter(part -> !part.isEmpty())
                    .map(Converter::parse)
                    .toList();
            return new Several(servers.isEmpty() ? List.of(parse(text)) : servers);
        }

        private static String unwrap(String text) {
            String trimmed = OUTER_BLANKS.matcher(text).replaceAll("");
            return QUOTED.matcher(trimmed).matches() ? unwrap(trimmed.substring(1, trimmed.length() - 1)) : trimmed;
        }

        private static NamedServer parse(String text) {
            int equals = text.indexOf('=');
            try {
                return new NamedServer(
                        equals < 0
                                ? Optional.empty()
                                : Optional.of(text.substring(0, equals).strip()),
                        ServerAddress.parse(text.substring(equals + 1).strip()));
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}

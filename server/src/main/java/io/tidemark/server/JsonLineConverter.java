package io.tidemark.server;

import ch.qos.logback.classic.pattern.ThrowableHandlingConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.server.audit.AuditLog;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/**
 * Formats a log event, with its stack trace, as a JSON object on one line. {@code conf/logback-stdout.xml} names this
 * class. Thread-safe.
 */
public final class JsonLineConverter extends ThrowableHandlingConverter {

    private static final JsonFactory JSON = new JsonFactory();

    @Override
    public String convert(ILoggingEvent event) {
        StringWriter line = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(line)) {
            json.writeStartObject();
            json.writeStringField("time", event.getInstant().toString());
            json.writeStringField("level", event.getLevel().toString());
            json.writeStringField("thread", event.getThreadName());
            json.writeStringField("logger", event.getLoggerName());
            if (event.getLoggerName().equals(AuditLog.LOGGER)) {
                json.writeFieldName("audit");
                json.writeRawValue(event.getFormattedMessage()); // already a JSON object
            } else {
                json.writeStringField("message", event.getFormattedMessage());
            }
            if (event.getThrowableProxy() != null) {
                json.writeStringField("exception", ThrowableProxyUtil.asString(event.getThrowableProxy()));
            }
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return line.toString();
    }
}

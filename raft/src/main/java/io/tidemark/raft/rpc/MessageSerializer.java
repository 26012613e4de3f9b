package io.tidemark.raft.rpc;

import com.alipay.remoting.exception.CodecException;
import com.alipay.remoting.serialization.Serializer;
import com.alipay.remoting.serialization.SerializerManager;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the messages of the Raft port, and no other classes. The frame names the message's class, which must be on
 * an allow-list. The body names no class; see {@link MessageFormat}. Thread-safe.
 *
 * <p>It replaces bolt's default serializer, which instantiates any class that the input names. That affects clients
 * too: a bolt <em>client</em> decodes any exception that a server responds with. This serializer sends exceptions
 * without a body and never decodes them.
 */
final class MessageSerializer implements Serializer {

    private static final byte[] NO_BODY = new byte[0];

    /** The allowed messages, by class name. */
    private final Map<String, MessageFormat> allowed = new ConcurrentHashMap<>();

    /**
     * Returns the process's serializer, and installs it on the first call. bolt keeps it in a static table, so all
     * nodes in a process share it.
     */
    static synchronized MessageSerializer installed() {
        if (SerializerManager.getSerializer(SerializerManager.Hessian2) instanceof MessageSerializer present) {
            return present;
        }
        MessageSerializer fresh = new MessageSerializer();
        SerializerManager.addSerializer(SerializerManager.Hessian2, fresh);
        return fresh;
    }

    /** Adds a message class to the allow-list. */
    void allow(Class<?> message) {
        allowed.computeIfAbsent(message.getName(), name -> new MessageFormat(message));
    }

    @Override
    public byte[] serialize(@Nullable Object message) throws CodecException {
        if (message instanceof Throwable) {
            return NO_BODY;
        }
        if (message == null) {
            throw new CodecException("cannot serialize a null message");
        }
        MessageFormat format = format(message.getClass().getName());
        try {
            return format.write(message);
        } catch (IOException | ReflectiveOperationException | RuntimeException e) {
            throw new CodecException("cannot write message=" + message, e);
        }
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // required by bolt's signature
    public <T> T deserialize(byte[] bytes, @Nullable String className) throws CodecException {
        MessageFormat format = format(className);
        try {
            return (T) format.read(bytes);
        } catch (IOException | ReflectiveOperationException | RuntimeException e) {
            throw new CodecException("cannot read a " + className + ", bytes=" + bytes.length, e);
        }
    }

    private MessageFormat format(@Nullable String className) throws CodecException {
        MessageFormat format = className == null ? null : allowed.get(className);
        if (format == null) {
            throw new CodecException("not on the allow-list: class=" + className);
        }
        return format;
    }
}

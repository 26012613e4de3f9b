package io.tidemark.core.protocol;

import org.jspecify.annotations.Nullable;

/**
 * A decoded request or response frame. Immutable, except that the body array is not copied and must not be modified.
 */
public final class RemotingCommand {

    /** The number of Java in RocketMQ's list of languages. */
    public static final int LANGUAGE_JAVA = 0;

    /** The {@link #languageCode} of a JSON header whose language is missing or unknown. */
    public static final int LANGUAGE_UNKNOWN = 255;

    /** The version number sent by RocketMQ 5.5.0 and by Tidemark. */
    public static final int VERSION = 513;

    private static final int RESPONSE_FLAG = 1;
    private static final int ONEWAY_FLAG = 1 << 1;
    private static final byte[] NO_BODY = new byte[0];

    private final SerializeType serializeType;
    private final int code;
    private final int languageCode;
    private final int version;
    private final int opaque;
    private final int flag;
    private final @Nullable String remark;
    private final ExtFields extFields;
    private final byte[] body;

    RemotingCommand(
            SerializeType serializeType,
            int code,
            int languageCode,
            int version,
            int opaque,
            int flag,
            @Nullable String remark,
            ExtFields extFields,
            byte[] body) {
        this.serializeType = serializeType;
        this.code = code;
        this.languageCode = languageCode;
        this.version = version;
        this.opaque = opaque;
        this.flag = flag;
        this.remark = remark;
        this.extFields = extFields;
        this.body = body;
    }

    /** Creates a request with a binary header and no body. */
    public static RemotingCommand request(int code, int opaque, ExtFields extFields) {
        return request(code, opaque, extFields, NO_BODY);
    }

    /** Creates a request with a binary header. */
    public static RemotingCommand request(int code, int opaque, ExtFields extFields, byte[] body) {
        return new RemotingCommand(
                SerializeType.ROCKETMQ, code, LANGUAGE_JAVA, VERSION, opaque, 0, null, extFields, body);
    }

    /** Creates a response without a body, using the request's opaque and header serialization. */
    public static RemotingCommand response(
            RemotingCommand request, int code, @Nullable String remark, ExtFields extFields) {
        return response(request, code, remark, extFields, NO_BODY);
    }

    /** Creates a response, using the request's opaque and header serialization. */
    public static RemotingCommand response(
            RemotingCommand request, int code, @Nullable String remark, ExtFields extFields, byte[] body) {
        return new RemotingCommand(
                request.serializeType,
                code,
                LANGUAGE_JAVA,
                VERSION,
                request.opaque,
                RESPONSE_FLAG,
                remark,
                extFields,
                body);
    }

    /** Returns a copy with the given header serialization. */
    public RemotingCommand withSerializeType(SerializeType other) {
        return new RemotingCommand(other, code, languageCode, version, opaque, flag, remark, extFields, body);
    }

    /** Returns a copy with the given ext fields. */
    public RemotingCommand withExtFields(ExtFields other) {
        return new RemotingCommand(serializeType, code, languageCode, version, opaque, flag, remark, other, body);
    }

    /** Returns a copy marked as oneway, which gets no response. */
    public RemotingCommand asOneway() {
        return new RemotingCommand(
                serializeType, code, languageCode, version, opaque, flag | ONEWAY_FLAG, remark, extFields, body);
    }

    /** Returns a copy without remark, ext fields and body. The copy is sufficient to create a response. */
    public RemotingCommand withoutContent() {
        return new RemotingCommand(
                serializeType, code, languageCode, version, opaque, flag, null, ExtFields.EMPTY, NO_BODY);
    }

    /** Returns the header serialization. */
    public SerializeType serializeType() {
        return serializeType;
    }

    /** Returns the {@link RequestCode} or {@link ResponseCode}, which may be one that Tidemark does not know. */
    public int code() {
        return code;
    }

    /** Returns the sender's RocketMQ language code, which may be one that Tidemark does not know. */
    public int languageCode() {
        return languageCode;
    }

    /** Returns the sender's RocketMQ version number. */
    public int version() {
        return version;
    }

    /** Returns the correlation id that matches a response to its request. */
    public int opaque() {
        return opaque;
    }

    /** Returns the flags: bit 0 marks a response, and bit 1 a oneway request. */
    public int flag() {
        return flag;
    }

    public boolean isResponse() {
        return (flag & RESPONSE_FLAG) != 0;
    }

    /** Returns whether this is a oneway request, which must get no response, not even an error. */
    public boolean isOneway() {
        return (flag & ONEWAY_FLAG) != 0;
    }

    /** Returns the human-readable remark, or null. */
    public @Nullable String remark() {
        return remark;
    }

    public ExtFields extFields() {
        return extFields;
    }

    /** Returns the body array itself, not a copy. It is empty if the frame has no body. */
    public byte[] body() {
        return body;
    }

    @Override
    public String toString() {
        return (isResponse() ? "response" : isOneway() ? "oneway" : "request")
                + "[code=" + code
                + " opaque=" + opaque
                + " serializeType=" + serializeType
                + (remark == null ? "" : " remark=" + InvalidFieldException.shown(remark))
                + " extFields=" + extFields
                + " bodyBytes=" + body.length
                + "]";
    }
}

package io.tidemark.core.protocol;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs requests and verifies signatures like RocketMQ's {@code AclClientRPCHook}. The signature is an HMAC-SHA1 over
 * the values of all other ext fields, sorted by name, followed by the body. Thread-safe.
 *
 * <p>The signature does not cover the request code, a timestamp, the field names or the boundaries between values. An
 * eavesdropper can therefore replay a request, or rearrange the same characters into a different request with different
 * fields and offsets. Only TLS prevents eavesdropping.
 */
public final class RequestSigner {

    private static final String ALGORITHM = "HmacSHA1";

    private final SecretKeySpec key;

    /** @param secretKey the secret shared by the account and the nodes; not empty */
    public RequestSigner(String secretKey) {
        key = new SecretKeySpec(secretKey.getBytes(StandardCharsets.UTF_8), ALGORITHM);
    }

    /** Returns a copy of the request with the account name and signature added. */
    public RemotingCommand sign(RemotingCommand request, String accessKey) {
        ExtFields named = request.extFields().with(FieldName.ACCESS_KEY, accessKey);
        return request.withExtFields(named.with(FieldName.SIGNATURE, signature(named, request.body())));
    }

    /** Returns whether the request's signature is valid. The comparison takes constant time. */
    public boolean hasSigned(RemotingCommand request) {
        String told = request.extFields().getOr(FieldName.SIGNATURE, "");
        return MessageDigest.isEqual(
                signature(request.extFields(), request.body()).getBytes(StandardCharsets.UTF_8),
                told.getBytes(StandardCharsets.UTF_8));
    }

    private String signature(ExtFields fields, byte[] body) {
        Map<String, String> byName = new TreeMap<>();
        fields.forEach(byName::put); // the last duplicate wins, as in ExtFields.get
        byName.remove(FieldName.SIGNATURE);
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            byName.values().forEach(value -> mac.update(value.getBytes(StandardCharsets.UTF_8)));
            return Base64.getEncoder().encodeToString(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, e);
        }
    }
}

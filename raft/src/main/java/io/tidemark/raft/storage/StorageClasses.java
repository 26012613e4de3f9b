package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.entity.LocalStorageOutter;
import com.alipay.sofa.jraft.entity.codec.v2.LogOutter;
import io.tidemark.core.offset.SlotHash;
import java.lang.invoke.MethodHandles;
import java.util.List;

/** The classes that reading a node's storage needs, and that are slow to initialize. Internal. */
public final class StorageClasses {
    private StorageClasses() {}

    /** Initializes them. None uses a logger or a setting, so this may run while the process configures its logging. */
    public static void initialize() {
        for (Class<?> type : List.of(LocalStorageOutter.class, LogOutter.class, SlotHash.class)) {
            try {
                MethodHandles.lookup().ensureInitialized(type);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(type + " is not public", e);
            }
        }
    }
}

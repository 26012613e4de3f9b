package io.tidemark.server.routing;

import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.version.Releases;

/** Finds the release of the broker plug-in on one connection. Accessed only by the connection's event loop. */
public final class PluginRelease {

    /** The release of a jar whose requests name none. */
    private String implied = "";

    /** Returns whether the connection's next request is that of a jar whose release is not supported. */
    boolean isTooOld(RemotingCommand request) {
        // The jar of 0.8.0 begins each connection with this request. No older jar names its broker in it.
        if (request.code() == RequestCode.NODE_STATUS && request.extFields().get(FieldName.BROKER_NAME) != null) {
            implied = "0.8.0";
        }
        return RequestCode.isOfBrokerPlugin(request.code())
                && !Releases.isSupported(request.extFields().getOr(FieldName.VERSION, implied));
    }
}

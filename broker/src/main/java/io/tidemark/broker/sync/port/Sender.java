package io.tidemark.broker.sync.port;

import org.jspecify.annotations.Nullable;

/** The sender of one query, pull or commit. Each request is classified once, here, and all hooks use the result. Immutable. */
public final class Sender {
    /** What the sender does with its group's offset. */
    public enum Kind {
        /** A consumer that starts at its group's offset, and commits how far it has got. */
        FOLLOWER,
        /** An application that chooses its offsets itself: it seeks, assigns its queues, names each pull's offset, or broadcasts. */
        CHOOSER,
        /** An admin tool that carries out a command with commits. */
        TOOL,
        /** A program that reads the offset, and is not known to consume. */
        BYSTANDER
    }

    /** The forms of a pull request. */
    public enum Pull {
        /** A push consumer's, which the broker serves only if it knows the group's subscription. */
        PLAIN,
        LITE,
        /** A lite pull consumer's first after it has asked for both ends of the queue, as {@code seek} does. */
        SEEK,
        /** One with its own subscription and a commit, as a proxy or a Go client sends it. */
        STANDALONE,
        /** One with its own subscription and no commit, as {@code DefaultMQPullConsumer} sends it. */
        MANUAL
    }

    public final Kind kind;
    public final Client client;

    /** Whether the sender of a commit waits for the response. */
    public final boolean waits;

    /** Null for other requests. */
    private final @Nullable Pull pull;

    private Sender(Kind kind, Client client, boolean waits, @Nullable Pull pull) {
        this.kind = kind;
        this.client = client;
        this.waits = waits;
        this.pull = pull;
    }

    /** A bystander may still turn out to be a consumer, if it goes on to pull from the offset that it got. */
    public static Sender ofQuery(Client client) {
        boolean isConsumer = client.isRegistered() || client.link.isSecondary();
        return new Sender(isConsumer ? kindOfConsumer(client) : Kind.BYSTANDER, client, false, null);
    }

    /**
     * Classifies a pull.
     *
     * @param wasLookedUp whether the connection has asked the broker about this offset, as it does for a seek
     */
    public static Sender ofPull(Client client, Pull pull, boolean wasLookedUp) {
        boolean chooses = pull == Pull.MANUAL || pull == Pull.SEEK || (pull == Pull.LITE && wasLookedUp);
        return new Sender(
                chooses && client.style != Client.Style.PUSH ? Kind.CHOOSER : kindOfConsumer(client),
                client,
                false,
                pull);
    }

    /**
     * Classifies a commit.
     *
     * @param isCommand whether the connection's earlier requests show the commit to be part of an admin tool's command
     */
    public static Sender ofCommit(Client client, boolean isOneway, boolean isCommand) {
        Kind kind = !mayBeTool(client, isOneway) ? kindOfConsumer(client) : isCommand ? Kind.TOOL : Kind.CHOOSER;
        return new Sender(kind, client, !isOneway, null);
    }

    /** Whether a commit has the form that admin tools use. Stock consumers commit oneway. */
    public static boolean mayBeTool(Client client, boolean isOneway) {
        return !isOneway && !client.isRegistered();
    }

    /** Whether this commit comes from a tool or another program, and not from a consumer. */
    public boolean isOutsider() {
        return mayBeTool(client, !waits);
    }

    public boolean chooses() {
        return kind == Kind.CHOOSER;
    }

    public boolean isSeek() {
        return pull == Pull.SEEK;
    }

    public boolean isPull() {
        return pull != null;
    }

    /** Whether this pull needs no heartbeat, and is not a lite pull consumer's. */
    public boolean isStandalone() {
        return pull == Pull.STANDALONE || pull == Pull.MANUAL;
    }

    /** Whether the sender is a chooser, or may turn out to be one. Only its heartbeat shows that a lite pull consumer subscribes. */
    public boolean mayChoose() {
        return chooses() || (pull == Pull.LITE && !client.isRegistered());
    }

    /** Whether the broker may reject this pull, because the group's subscription has not arrived yet. */
    public boolean lacksSubscription() {
        return pull == Pull.PLAIN && !client.isRegistered();
    }

    private static Kind kindOfConsumer(Client client) {
        return client.style == Client.Style.ASSIGNING || client.style == Client.Style.BROADCASTING
                ? Kind.CHOOSER
                : Kind.FOLLOWER;
    }
}

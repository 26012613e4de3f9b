package io.tidemark.server.handler.broker;

import io.tidemark.advice.BrokerNote;
import io.tidemark.core.protocol.ClaimBrokerRequestHeader;
import io.tidemark.core.protocol.ClaimResponseHeader;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.NoteBrokerRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import io.tidemark.server.access.Caller;
import io.tidemark.server.lag.Redeliveries;
import io.tidemark.server.request.Authors;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.ReadResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.WriteResponder;
import io.tidemark.server.verdict.BrokerMembers;
import io.tidemark.server.verdict.TakeoverNote;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.Claim;
import io.tidemark.table.Claimant;
import java.util.Optional;

/** Handles {@code DESCRIBE_CLAIM}, {@code CLAIM_BROKER} and {@code NOTE_BROKER}. */
public final class ClaimHandlers {

    /** The part of a takeover's reason that is kept for its sentence, however long its addresses are. */
    private static final int SENTENCE_LENGTH_MIN = 60;

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final BrokerMembers members;
    private final Redeliveries redeliveries;

    public ClaimHandlers(OffsetStore store, BrokerNames brokers, BrokerMembers members, Redeliveries redeliveries) {
        this.store = store;
        this.brokers = brokers;
        this.members = members;
        this.redeliveries = redeliveries;
    }

    /** Returns a broker's claim, or the token 0 if it has none. */
    public void describe(RemotingCommand request, RequestExchange exchange) {
        store.readClaim(
                NameFields.requireBroker(request.extFields(), brokers),
                new ReadResponder<>(exchange, (revision, claim) -> {
                    ExtFields fields =
                            header(revision, claim, store.nowMillis()).toFields();
                    if (claim.filter(Claim::isForgotten).isPresent()) {
                        fields = fields.with(FieldName.FORGOTTEN, "true");
                    }
                    exchange.succeed(store.isLeader() ? fields : fields.with(FieldName.FOLLOWER, "true"));
                }));
    }

    /** Replaces a broker's claim by compare-and-set. */
    public void claim(RemotingCommand request, RequestExchange exchange) {
        String broker = NameFields.requireBroker(request.extFields(), brokers);
        ClaimBrokerRequestHeader header = ClaimBrokerRequestHeader.from(request.extFields());
        Claimant claimant = new Claimant(header.epoch(), header.owner(), header.session(), header.acting());
        String description = header.owner() + " is the " + (header.acting() ? "acting master" : "master") + " (master="
                + header.owner() + " epoch=" + claimant.masterEpoch() + ")";
        store.change(
                TableChange.claim(broker, header.previousToken(), claimant)
                        .by(Authors.ofBrokerEvent("claim", description, request, exchange)),
                new WriteResponder(exchange));
    }

    /** Records a broker's note in the history. Unless the note is informational, it also replaces the claim's notice. */
    public void note(RemotingCommand request, RequestExchange exchange) {
        String broker = NameFields.requireBroker(request.extFields(), brokers);
        NoteBrokerRequestHeader header = NoteBrokerRequestHeader.from(request.extFields());
        Caller caller = exchange.caller();
        String given = request.extFields().getOr(FieldName.REASON, "");
        String reason = given.isEmpty() ? reason(header) : reason(header, given);
        Author author = new Author(ChangeKind.CLAIM, caller.account(), caller.address(), reason, 0, 0);
        TableChange note = header.informational()
                ? TableChange.informationalNote(broker, header.kind(), header.text())
                : TableChange.note(broker, header.kind(), header.text());
        WriteResponder responder = new WriteResponder(exchange);
        store.change(note.by(author), new ChangeListener() {
            @Override
            public void changed(long revision, int positions) {
                if (header.kind().equals(BrokerNote.REDELIVERY)) {
                    redeliveries.announce(header.text());
                } else if (header.informational()) {
                    members.noted(broker, header.text());
                }
                responder.changed(revision, positions);
            }

            @Override
            public void failed(StoreFailure failure) {
                responder.failed(failure);
            }
        });
    }

    /** Puts an operator's reason in the place of a note's sentence. The audit log has all of it. */
    private static String reason(NoteBrokerRequestHeader header, String given) {
        String facts = header.text().substring(Math.max(0, header.text().lastIndexOf(" (")));
        String sentence = Authors.shortened(
                header.kind() + ": " + given, Math.max(SENTENCE_LENGTH_MIN, Author.TEXT_LENGTH_MAX - facts.length()));
        return Authors.shortened(sentence + facts, Author.TEXT_LENGTH_MAX);
    }

    /** Returns as much of a notice as fits in the reason of an event. The facts come last, and matter more than the remedy. */
    private static String reason(NoteBrokerRequestHeader header) {
        String reason = header.kind() + ": " + header.text();
        Optional<TakeoverNote> takeover = TakeoverNote.parse(reason);
        if (takeover.isPresent() && reason.length() > Author.TEXT_LENGTH_MAX) {
            String facts = " (" + takeover.get().facts() + ")";
            reason = Authors.shortened(
                            takeover.get().sentence(),
                            Math.max(SENTENCE_LENGTH_MIN, Author.TEXT_LENGTH_MAX - facts.length()))
                    + facts;
        } else if (reason.length() > Author.TEXT_LENGTH_MAX) {
            int remedy = reason.indexOf(". ");
            int facts = reason.lastIndexOf(" (");
            reason = remedy >= 0 && remedy < facts ? reason.substring(0, remedy) + reason.substring(facts) : reason;
        }
        return Authors.shortened(reason, Author.TEXT_LENGTH_MAX);
    }

    static ClaimResponseHeader header(long revision, Optional<Claim> found, long nowMillis) {
        if (found.isEmpty() || found.get().isForgotten()) {
            return ClaimResponseHeader.unclaimed(revision);
        }
        Claim claim = found.get();
        Claimant claimant = claim.claimant();
        Claim.Progress progress = claim.progress();
        return new ClaimResponseHeader(
                revision,
                claim.token(),
                claimant.epoch(),
                claimant.owner(),
                claimant.session(),
                claimant.acting(),
                claim.sequence(),
                claim.idleMillis(nowMillis),
                progress.mark(),
                progress.markEpoch(),
                progress.logPosition(),
                progress.skipped(),
                claim.lineage(),
                claim.observing());
    }
}
